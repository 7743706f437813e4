package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.input.Amounts;
import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Utf8String;

/**
 * Tests the rate limits that {@code connect} and {@code token add} set. The fixture has two chains
 * with different administrators. Chain 71 has version 1 contracts, and its chain file lists an
 * ERC-20 token named LISTED. Chain 72 has version 2 contracts. A council there needs the approval
 * of both {@code VALIDATORS}.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class FirstLimitsTest {
  private static final List<Integer> VALIDATORS = List.of(3, 4);

  private static final String RATE = " --coin-value 1";
  private static final String LIMITS = " --limit 1000 --limit LISTED=50000";

  private Path folder;
  @AutoClose private SetupChain a;
  @AutoClose private SetupChain b;
  private String listed;
  private String later;
  private String first;
  private String second;

  @BeforeAll
  void deploy(@TempDir Path temp) throws Exception {
    folder = temp;
    a = new SetupChain(temp, 71, 0);
    b = new SetupChain(temp, 72, 1);
    first = Accounts.keystore(temp, "first", VALIDATORS.getFirst());
    second = Accounts.keystore(temp, "second", VALIDATORS.getLast());
    a.deploy(1);
    b.deploy(2);
    listed = token("LISTED", 5_400_000);
    later = token("LATER", 29_999);
    Files.writeString(
        a.path, Files.readString(a.path).replace("tokens = []", "tokens = [\"" + listed + "\"]"));
    for (int account : VALIDATORS) {
      BridgeKey key = Accounts.key(account);
      b.setBalance(key.address().toHex(), Accounts.tokens(1));
      b.join(b.admin(), key, account, Accounts.tokens(10));
    }
    for (SetupChain chain : List.of(a, b)) {
      Unrecorded.run(FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining());
    }
  }

  @BeforeEach
  void reset() throws IOException {
    a.restore();
    b.restore();
  }

  @Test
  void eachAdministratorLimitsIncomingTransfersBeforeTheHandOver() throws Exception {
    mallard(connectCommand(b.key, LIMITS + " --dry-run"))
        .succeeds(
            "limit arrivals of LISTED from chain 71 to 50000 LISTED at once, refilled in 24 hours",
            "limit returns of C72 from chain 71 to 1000 C72 at once");
    String output = "";
    for (SetupChain turn : List.of(b, a, b, a)) {
      output += mallard(connectCommand(turn.key, LIMITS + " --hand-over")).endsTurn().text();
    }
    assertContains(output, "The chains are connected");
    assertFalse(a.chainEnd().isAdmin() || b.chainEnd().isAdmin(), output);
    assertEquals(List.of("50000", "50000"), capacities(a, listed));
    assertEquals(List.of("1000", "1000"), capacities(a, NATIVE));
    assertEquals(List.of("1000", "1000"), capacities(b, NATIVE));
    assertEquals(List.of(), audit().getJsonArray("missingLimits").getList());
    assertFalse(audit().encode().contains("no rate limit"));
  }

  @Test
  void theRateAndEachLimitMustBeGiven() throws Exception {
    assertUsageError("", "--limit");
    assertUsageError(" --limit LISTED=5 --limit native:71=5", "--limit");
    long before = blocks();
    String withoutRate = String.join(" ", connectCommand(b.key, LIMITS)).replace(RATE, "");
    mallard(withoutRate).expect(2);
    assertEquals(before, blocks());

    connect(LIMITS);
    before = blocks();
    for (SetupChain turn : List.of(a, b)) {
      mallard(arguments("token add " + later, turn.key)).expect(2);
      mallard("connect", a.path, b.path, "--yes", "--key", turn.key).succeeds();
    }
    assertEquals(before, blocks());
  }

  @Test
  void flagsChooseEachTokensLimit() throws Exception {
    assertContains(
        connect(" --limit 72 --limit listed=none --limit native:72=7.2 --limit-refill-hours 2"),
        "to 72 C71 at once, refilled in 2 hours",
        "set NO rate limit on returns of LISTED from chain 72");
    assertEquals(List.of("72", "72"), capacities(a, NATIVE));
    assertEquals(List.of("7.2", "7.2"), capacities(b, NATIVE));
    assertEquals(List.of("0", "0"), capacities(a, listed));
    assertEquals(BigInteger.TEN.pow(16), a.bridge().limitOf(NATIVE, b.id).send().component2());
  }

  @Test
  void aWrongFlagIsRefusedBeforeAnythingIsSent() throws Exception {
    assertUsageError(" --limit 0", "write none");
    assertUsageError(" --limit=-1", "it is negative");
    assertUsageError(" --limit 1,000", "it has a comma");
    assertUsageError(" --limit LISTED=", "it is not a number");
    assertUsageError(" --limit 1e-19", "only 18 decimals");
    assertUsageError(" --limit 1e30", "exceeds the maximum rate limit");
    assertUsageError(" --limit USDC=5", "names none of this command's tokens: C71, LISTED, C72");
    assertUsageError(" --limit 5 --limit 6", "only one --limit");
    assertUsageError(" --limit LISTED=5 --limit " + listed + "=6", "more than one --limit");
    assertUsageError(" --limit 5 --no-limit", "--no-limit cannot be combined with");
    assertUsageError(" --limit-refill-hours 0", "is not between 1 and 8760");
  }

  @Test
  void choosingNoLimitIsReportedRememberedAndFlaggedByTheAudit() throws Exception {
    assertContains(connect(" --no-limit"), "set NO rate limit on arrivals of LISTED from chain 71");
    assertContains(
        assertSendsNothing(connectCommand(a.key, "")),
        "Warning: chain 71 has no rate limit on returns of LISTED from chain 72, as its");
    assertSendsNothing(connectCommand(b.key, ""));

    JsonObject report = audit();
    assertTrue(report.getBoolean("ok"));
    assertEquals(6, report.getJsonArray("missingLimits").size());
    assertTrue(
        report
            .getJsonArray("missingLimits")
            .contains(
                JsonObject.of(
                    "symbol", "LISTED", "origin", 71, "address", listed, "from", 72, "to", 71)),
        report::encode);
    String warning = "LISTED of chain 71 has no rate limit from chain 71 to chain 72";
    assertContains(report.getJsonArray("warnings").encode(), warning);
    mallard("audit", a.path, b.path).succeeds("Warning: " + warning);
  }

  @Test
  void aRepeatedCommandChangesNoLimitAndSetsOnlyOneThatIsGiven() throws Exception {
    connect(LIMITS);
    run("token limit LISTED --capacity 5 --from 72", a.key);
    run("token limit LISTED --none --to 72", b.key);
    for (SetupChain turn : List.of(a, b)) {
      assertSendsNothing(connectCommand(turn.key, ""));
      assertContains(
          assertSendsNothing(connectCommand(turn.key, " --no-limit")),
          "5 LISTED at once, refilled by about 5 LISTED a day");
    }
    assertEquals(List.of("0", "5"), capacities(a, listed));

    String add = "token add " + listed + " --limit 9";
    assertContains(
        assertSendsNothing(75, arguments(add, a.key)),
        "chain 71 keeps its limit on returns of LISTED from chain 72, 5 LISTED at once");
    run(add, b.key);
    assertEquals(List.of("9", "5"), capacities(a, listed));
  }

  @Test
  void anRpcWithoutOldLogsLeavesNoTokenWithoutItsLimit() throws Exception {
    registerWithoutLimits();
    List<String> pruned =
        List.of(
            EventEncoder.encode(TokenBridge.HOMEREGISTERED_EVENT),
            EventEncoder.encode(TokenBridge.LIMITSET_EVENT));
    try (DialectProxy proxy = new DialectProxy(a.file().rpc())) {
      JsonObject none = JsonObject.of("result", List.of());
      proxy.setRules(
          List.of(call -> pruned.stream().anyMatch(call.json().encode()::contains) ? none : null));
      Path file = folder.resolve("pruned.toml");
      Files.writeString(file, a.file().withRpc(URI.create(proxy.url())).toToml());
      String add =
          String.join(" ", arguments("token add " + later, a.key))
              .replace(a.path.toString(), file.toString());

      mallard(add + " --limit 7").isUnfinished();
      assertEquals(List.of("0", "7"), capacities(a, later));
    }
  }

  @Test
  void aTokenThatWasRegisteredWithoutADecisionGetsItsLimits() throws Exception {
    registerWithoutLimits();
    String add = "token add " + later + " --limit 200";
    assertContains(
        assertSendsNothing(75, arguments(add, first)),
        "The token is registered. Its rate limits are not all set yet.");

    JsonObject report =
        new JsonObject(mallard(arguments(add, first), "--json").isUnfinished().out());
    assertEquals(
        List.of(true, false),
        List.of(report.getBoolean("isComplete"), report.getBoolean("hasAllSteps")));

    runUnfinished(add, a.key).prints("Still to do on chain 72: limit arrivals");
    assertEquals(List.of("0", "200"), capacities(a, later));
    assertTrue(
        new JsonObject(mallard(arguments(add, b.key), "--json").succeeds().out())
            .getBoolean("hasAllSteps"));
    assertEquals(List.of("200", "200"), capacities(a, later));
  }

  @Test
  void aRepeatAfterTheFirstDepositStillNeedsALimit() throws Exception {
    registerWithoutLimits();
    mallard(arguments("transfer --amount 1 --from 71 --token " + later, a.key)).succeeds();

    mallard(arguments("token add " + later, a.key)).expect(2);
    runUnfinished("token add " + later + " --limit 7", a.key);
    assertEquals(List.of("0", "7"), capacities(a, later));
  }

  @Test
  void aCouncilDecidesOnATokenAndItsLimitInOneRound() throws Exception {
    connect(LIMITS);
    Unrecorded.run(CouncilClient.handOver(b.chainEnd()).remaining());
    String add = "token add " + later + " --limit 200";
    runUnfinished(add, a.key);
    runUnfinished(add, first).prints("propose to the council: limit arrivals of LATER");
    runUnfinished(add, second)
        .prints("approve proposal 2: limit arrivals of LATER from chain 71 to 200");
    b.advanceTime(Duration.ofDays(1));
    run(add, b.key).prints("execute proposal 1", "execute proposal 2");
    assertEquals(List.of("200", "200"), capacities(a, later));
    assertSendsNothing(arguments(add, first));
  }

  @Test
  void aCouncilsLimitWaitsForItsToken() throws Exception {
    connect(LIMITS);
    Unrecorded.run(CouncilClient.handOver(b.chainEnd()).remaining());
    String add = "token add " + later + " --limit 30";
    runUnfinished(add, first);
    run("council approve 2 --at 72", second);
    b.advanceTime(Duration.ofDays(1));
    assertContains(assertSendsNothing(75, arguments(add, first)), "proposal 1 has");
  }

  /** Leaves a token as a {@code token add} does that is killed before it sets the limits. */
  private void registerWithoutLimits() throws IOException {
    connect(LIMITS);
    a.send(a.bridge(), a.bridge().registerHome(later));
    b.send(
        b.bridge(),
        b.bridge().registerWrapped(a.id, later, "LATER", "LATER", BigInteger.valueOf(18)));
  }

  private String token(String symbol, int supply) throws IOException {
    String token =
        a.client.deploy(
            a.admin(), TestToken.BINARY, List.of(new Utf8String(symbol), new Utf8String(symbol)));
    TokenFixtures.mint(a.client, token, a.admin().address(), Accounts.tokens(supply));
    return token;
  }

  private String[] connectCommand(String key, String flags) {
    return ("connect " + a.path + " " + b.path + RATE + " --yes --key " + key + flags)
        .split(" ", -1);
  }

  private String connect(String flags) {
    StringBuilder output = new StringBuilder();
    for (SetupChain turn : List.of(b, a, b, a)) {
      output.append(mallard(connectCommand(turn.key, flags)).endsTurn().text());
    }
    assertContains(output.toString(), "The chains are connected");
    return output.toString();
  }

  private String[] arguments(String command, String key) {
    return (command + " --chain " + a.path + " --chain " + b.path + " --yes --key " + key)
        .split(" ", -1);
  }

  private Result run(String command, String key) {
    return mallard(arguments(command, key)).succeeds();
  }

  private Result runUnfinished(String command, String key) {
    return mallard(arguments(command, key)).isUnfinished();
  }

  private JsonObject audit() {
    return new JsonObject(mallard("audit " + a.path + " " + b.path, "--json").succeeds().out());
  }

  private long blocks() throws IOException {
    return a.client.latestBlock() + b.client.latestBlock();
  }

  private String assertSendsNothing(String... arguments) throws IOException {
    return assertSendsNothing(0, arguments);
  }

  private String assertSendsNothing(int code, String... arguments) throws IOException {
    long before = blocks();
    String output = mallard(arguments).expect(code).text();
    assertEquals(before, blocks(), output);
    return output;
  }

  private void assertUsageError(String flags, String reason) throws IOException {
    long before = blocks();
    mallard(connectCommand(b.key, flags)).expect(2, reason);
    assertEquals(before, blocks());
  }

  /**
   * Returns the capacities of a token's two rate limits, in whole tokens: first the limit on
   * transfers that arrive on the other chain, then the limit on transfers back to the origin chain.
   */
  private List<String> capacities(SetupChain origin, String token) throws Exception {
    SetupChain other = origin.equals(a) ? b : a;
    String wrapped = other.bridge().bridged(origin.id, token).send();
    return List.of(
        Amounts.ofWei(other.bridge().limitOf(wrapped, origin.id).send().component1()),
        Amounts.ofWei(origin.bridge().limitOf(token, other.id).send().component1()));
  }
}
