package dev.mallard.testnet.commands.token;

import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.TestToken;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.Ed25519Key;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import dev.mallard.testnet.harness.process.FreePorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/**
 * Tests {@code mallard token} by registering tokens of chain 61 on chain 62. Chain 61 has version 1
 * contracts, and its chain file gives display names for the chain and its native token. Chain 62
 * has no display names and a different administrator, and its council needs the approval of two
 * validators.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class TokenCommandTest {
  private static final String TETHER = "name \"Tether USD\", symbol \"USDT\", 6 decimals";
  private static final String RELEASES = "releasable at once";
  private static final List<Integer> VALIDATORS = List.of(3, 4);

  private Path folder;
  @AutoClose private SetupChain a;
  @AutoClose private SetupChain b;
  private String usdt;
  private String maker;
  private String ancient;
  private String first;
  private String second;
  private String connectOutput = "";

  @BeforeAll
  void connect(@TempDir Path temp) throws Exception {
    folder = temp;
    a = new SetupChain(temp, 61, 0);
    b = new SetupChain(temp, 62, 1);
    first = Accounts.keystore(temp, "first", VALIDATORS.getFirst());
    second = Accounts.keystore(temp, "second", VALIDATORS.getLast());
    a.deploy(1);
    b.deploy(2);
    usdt = TokenFixtures.deploy(temp, a.client, "Tether");
    maker = TokenFixtures.deploy(temp, a.client, "Maker");
    ancient = TokenFixtures.deploy(temp, a.client, "Ancient");
    Files.writeString(
        a.path,
        Files.readString(a.path).replace("tokens = []", "tokens = [\"" + maker + "\"]")
            + "name = \"Pond\"\nnative-symbol = \"DUCK\"\nnative-name = \"Duck Coin\"\n");
    for (int account : VALIDATORS) {
      BridgeKey key = Accounts.key(account);
      b.setBalance(key.address().toHex(), Accounts.tokens(1));
      b.join(b.admin(), key, account, Accounts.tokens(10));
    }
    for (SetupChain chain : List.of(a, b)) {
      Unrecorded.run(FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining());
    }
    for (SetupChain turn : List.of(b, a, b, a)) {
      connectOutput += mallard(connectCommand(turn)).endsTurn().text();
    }
    assertContains(connectOutput, "The chains are connected");
  }

  private String[] connectCommand(SetupChain admin) {
    return Choices.complete(words("connect", a.path, b.path, "--key", admin.key, "--yes"));
  }

  @BeforeEach
  void reset() throws IOException {
    a.restore();
    b.restore();
  }

  private String line(String command) {
    return command + " --chain " + a.path + " --chain " + b.path;
  }

  private String[] arguments(String command, String key) {
    return line(command + " --yes --key " + key).split(" ", -1);
  }

  private Result run(String command, String key) {
    return mallard(arguments(command, key)).succeeds();
  }

  private Result runUnfinished(String command, String key) {
    return mallard(arguments(command, key)).isUnfinished();
  }

  /**
   * Asserts a command's exit code and message, and that it sends no transaction on either chain.
   */
  private void assertRefused(int code, String command, String key, String reason)
      throws IOException {
    long blocks = a.client.latestBlock() + b.client.latestBlock();
    String output = mallard(arguments(command, key)).text();
    assertContains(output, reason);
    mallard(arguments(command, key)).expect(code);
    assertEquals(blocks, a.client.latestBlock() + b.client.latestBlock(), output);
  }

  private String wrapped(String token) throws Exception {
    return b.bridge().bridged(a.id, token).send();
  }

  private void assertWrapped(String token, String name, String symbol, int decimals)
      throws Exception {
    TestToken made = TokenFixtures.token(b.client, wrapped(token));
    assertEquals(
        List.of(name, symbol, BigInteger.valueOf(decimals)),
        List.of(made.name().send(), made.symbol().send(), made.decimals().send()));
  }

  private void addUsdt() {
    runUnfinished("token add --limit 1000 " + usdt, b.key);
    run("token add --limit 1000 " + usdt, a.key);
  }

  private void handOver() throws IOException {
    Unrecorded.run(CouncilClient.handOver(b.chainEnd()).remaining());
  }

  @Test
  void connectShowsWhatItMakesPermanentAndWarnsOfAPlaceholder() throws Exception {
    assertWrapped(maker, "Maker", "MKR", 18);
    assertWrapped(NATIVE, "Duck Coin", "DUCK", 18);
    assertContains(
        connectOutput,
        "of Pond (chain 61), permanently with name \"Maker\", symbol \"MKR\", 18 decimals",
        "permanently with name \"Duck Coin\", symbol \"DUCK\", 18 decimals",
        "bind the TokenBridge " + a.file().bridge().toHex(),
        " DUCK per message with a gas limit of 100000 (",
        " gwei per gas",
        "Warning: the file of chain 62 has no native-symbol, so its native token will permanently"
            + " be called C62");
    assertFalse(connectOutput.contains("C61"), connectOutput);
  }

  @Test
  void aTokenWithoutMetadataIsRegisteredOnlyWithGivenValues() throws Exception {
    String file = Files.readString(a.path);
    Files.writeString(a.path, file.replace(maker, ancient));
    Result output = mallard(connectCommand(b)).fails();
    Files.writeString(a.path, file);
    output.prints("reports no name or symbol or decimals", "mallard token add");
    String add = "token add --limit 1000 " + ancient;
    assertRefused(1, add + " --symbol OLD", b.key, "give --name and --decimals");

    runUnfinished(add + " --name Old --symbol OLD --decimals 2", b.key)
        .prints("2 decimals (not from the token: name, symbol, decimals)");
    assertRefused(1, add + " --decimals 3", a.key, "permanently has 2 decimals");
    run(add, a.key).prints("The token is registered");
    assertWrapped(ancient, "Old", "OLD", 2);
  }

  @Test
  void twoAdministratorsAddATokenInTurn() throws Exception {
    String add = "token add --limit 1000 " + usdt;
    run(add + " --dry-run", b.key).prints(TETHER);
    assertEquals(NATIVE, wrapped(usdt));
    assertRefused(1, add, first, "neither an administrator nor a validator");

    runUnfinished(add, b.key).prints("Next: its administrator " + a.admin().address());
    assertWrapped(usdt, "Tether USD", "USDT", 6);
    assertFalse(a.bridge().isHome(usdt).send());
    run(add, a.key).prints("The token is registered");
    assertTrue(a.bridge().isHome(usdt).send());
    assertRefused(0, add, first, "The token is registered");

    JsonObject listed = listed(usdt);
    assertEquals(6, listed.getInteger("decimals"));
    assertEquals(
        wrapped(usdt), listed.getJsonArray("wrapped").getJsonObject(0).getString("address"));
    assertTrue(listed.getJsonArray("warnings").isEmpty());
  }

  private JsonObject listed(String token) {
    return new JsonObject(mallard(line("token list"), "--json").succeeds().out())
        .getJsonArray("tokens").stream()
            .map(JsonObject.class::cast)
            .filter(entry -> entry.getString("address").equals(token))
            .findFirst()
            .orElseThrow();
  }

  @Test
  void aMismatchOrAWrongAddressIsRefused() throws Exception {
    String add = "token add --limit 1000 " + usdt;
    assertRefused(1, add + " --decimals 18", b.key, "gives 18 decimals, but token " + usdt);
    assertRefused(1, add + " --symbol USDC", b.key, "has \"USDT\"");
    assertRefused(1, add + " --name Tether", b.key, "has \"Tether USD\"");
    assertRefused(2, add + " --decimals 256", b.key, "between 0 and 255");
    assertRefused(2, add + " --to 61", b.key, "is the token's origin chain");
    assertRefused(2, add.substring(0, add.length() - 1), b.key, "39 digits");
    assertRefused(2, "token add native", b.key, "--from");
    assertRefused(1, add + " --from 62", b.key, "has no contract code");
    assertRefused(1, "token add " + a.file().inbox().toHex(), b.key, "is not an ERC-20 token");
    assertRefused(1, "token add " + wrapped(maker), b.key, "is a wrapped token");
  }

  @Test
  void aRebasingTokenIsRefused() throws Exception {
    String staked = TokenFixtures.deploy(folder, a.client, "Staked");
    for (SetupChain turn : List.of(a, b)) {
      assertRefused(1, "token add --limit 1 " + staked, turn.key, "sharesOf(address)");
    }
    String onB = TokenFixtures.deploy(folder, b.client, "Staked");
    String file = Files.readString(b.path);
    Files.writeString(b.path, file.replace("tokens = []", "tokens = [\"" + onB + "\"]"));
    String output = mallard(connectCommand(b)).text();
    Files.writeString(b.path, file);
    assertFalse(b.bridge().isHome(onB).send(), output);
  }

  @Test
  void aWrappedTokenWithWrongDecimalsIsReportedAndGetsNoDeposits() throws Exception {
    b.send(
        b.bridge(),
        b.bridge().registerWrapped(a.id, usdt, "Tether USD", "USDT", BigInteger.valueOf(18)));
    assertRefused(
        1, "token add --limit 1000 " + usdt, a.key, "has 18 decimals, but the original has 6");

    a.send(a.bridge(), a.bridge().registerHome(usdt));
    mallard(line("token list"))
        .succeeds(
            "USDT: " + TETHER,
            "Warning: the wrapped token on chain 62 has 18 decimals, but the original has 6");
  }

  @Test
  void afterTheHandOverTheValidatorsRepeatTheSameCommand() throws Exception {
    handOver();
    String add = "token add --limit 1000 " + usdt;
    runUnfinished(add, a.key).prints("one of its validators must run this command");
    runUnfinished(add, first).prints("propose to the council: create the wrapped token", TETHER);
    assertRefused(75, add, first, "more validators must run this command");
    runUnfinished(add, second).prints("approve proposal 1: ", TETHER);
    JsonObject step =
        new JsonObject(mallard(arguments(add, b.key), "--json").fails().out())
            .getJsonArray("steps")
            .getJsonObject(0);
    assertEquals("approved", step.getString("state"));
    assertEquals(1, step.getInteger("proposal"));

    b.advanceTime(Duration.ofDays(1));
    run(add, b.key).prints("execute proposal 1", "The token is registered");
    assertWrapped(usdt, "Tether USD", "USDT", 6);

    String limit = "token limit USDT --from 61 --capacity 864";
    runUnfinished(limit, first);
    runUnfinished(limit, second);
    b.advanceTime(Duration.ofDays(1));
    run(limit, first).prints("execute proposal 3", "The limit is set");
    assertLimit(b, wrapped(usdt), a, 864_000_000, 10_000);
  }

  @Test
  void councilNeitherProposesNorApprovesNorExecutesAMismatch() throws Exception {
    handOver();
    String propose = "council propose --at 62 TokenBridge.registerWrapped 61 ";
    assertRefused(1, propose + usdt + " Tether USDT 18", first, "gives 18 decimals");
    assertRefused(1, propose + ancient + "  OLD 2", first, "without a name");

    Council council = b.client.load(Council::load, b.bridge().admin().send());
    String nameless =
        b.bridge()
            .registerWrapped(a.id, usdt, "", "USDT", BigInteger.valueOf(6))
            .encodeFunctionCall();
    asValidator(
        VALIDATORS.getFirst(),
        council,
        council
            .propose(b.file().bridge().toHex(), Numeric.hexStringToByteArray(nameless))
            .encodeFunctionCall());
    assertRefused(1, "council approve 1 --at 62", second, "without a name");
    asValidator(
        VALIDATORS.getLast(), council, council.approve(BigInteger.ONE, true).encodeFunctionCall());
    b.advanceTime(Duration.ofDays(1));
    assertRefused(1, "council approve 1 --at 62", second, "without a name");
    runUnfinished("token add --limit 1000 " + usdt, first).prints("proposal 2 has");
  }

  @Test
  void theCouncilNeedsTheOriginsFile() throws Exception {
    handOver();
    String call = "council propose TokenBridge.registerWrapped 61 " + usdt + " Tether USDT 6";
    String alone = " --yes --chain " + b.path + " --key ";
    mallard(call + alone + first).fails();
    run(call + " --at 62", first);
    mallard("council approve 1" + alone + second).fails();
  }

  @Test
  void theCouncilMayRenameAWrappedTokenAndIsWarnedAtEachStep() throws Exception {
    handOver();
    String renamed = " permanently sets the symbol \"USDT.e\"";
    run(
            "council propose --at 62 TokenBridge.registerWrapped 61 " + usdt + " Bridged USDT.e 6",
            first)
        .prints("warning: this call" + renamed);
    run("council approve 1 --at 62", second).prints("warning: proposal 1" + renamed);
    b.advanceTime(Duration.ofDays(1));
    run("council approve 1 --at 62", second).prints("warning: proposal 1" + renamed);
    assertWrapped(usdt, "Bridged", "USDT.e", 6);
  }

  private void asValidator(int account, Council council, String data) throws IOException {
    b.client.transact(
        Wallet.open(b.client, account), council.getContractAddress(), BigInteger.ZERO, data);
  }

  private static void assertLimit(
      SetupChain at, String token, SetupChain from, long capacity, long perSecond)
      throws Exception {
    var limit = at.bridge().limitOf(token, from.id).send();
    assertEquals(
        List.of(capacity, perSecond),
        List.of(limit.component1().longValueExact(), limit.component2().longValueExact()));
  }

  @Test
  void aLimitIsGivenInWholeTokensForOneDirection() throws Exception {
    addUsdt();
    run("token limit usdt --to 62 --capacity 1000.5 --per-day 100", b.key)
        .prints(
            "from Pond (chain 61) to 1000.5 USDT at once, refilled by 99.9648 USDT a day",
            "setting a limit restores its full capacity");
    run("token limit " + wrapped(usdt) + " --from 62 --capacity 8.64", a.key);
    run("token limit native --from 61 --capacity 0.864", b.key);
    assertLimit(b, wrapped(usdt), a, 1_000_500_000, 1_157);
    assertLimit(a, usdt, b, 8_640_000, 100);
    assertLimit(b, wrapped(NATIVE), a, 864_000_000_000_000_000L, 10_000_000_000_000L);
    JsonObject wrappedEntry = listed(usdt).getJsonArray("wrapped").getJsonObject(0);
    assertEquals("1000500000", wrappedEntry.getJsonObject("limit").getString("capacity"));
    assertEquals("100", wrappedEntry.getJsonObject("returnLimit").getString("perSecond"));

    assertRefused(2, "token limit USDT --capacity 9", b.key, "--from");
    assertRefused(2, "token limit USDT", b.key, "give either --capacity");
    assertRefused(2, "token limit USDT --none --per-day 1", b.key, "give either --capacity");
    assertRefused(2, "token limit USDT --from 61 --capacity 0", b.key, "--none removes a limit");
    assertRefused(2, "token limit USDT --from 61 --capacity 1.0000001", b.key, "only 6 decimals");
    assertRefused(2, "token limit USDT --from 61 --capacity 0.05", b.key, "at least 0.0864 USDT");
    assertRefused(
        2, "token limit USDT --from 61 --capacity 1e40", b.key, "exceeds the maximum rate limit");
    assertRefused(2, "token limit USDT --none --from 61 --to 61", b.key, "is not bridged");
    assertRefused(2, "token limit USDC --none", b.key, "is not a token of this bridge");
    run("token limit USDT --from 61 --capacity 9 --dry-run", b.key).omits(RELEASES);
    run("token limit USDT --from 61 --none --dry-run", b.key).prints(RELEASES);
    String call = "council call TokenBridge.setLimit " + usdt + " 62 0 0 --dry-run";
    run(call, a.key).prints(RELEASES);
    run("token limit " + usdt + " --from 61 --none", b.key);
    assertLimit(b, wrapped(usdt), a, 0, 0);
  }

  @Test
  void anUnreachableChainStopsOnlyWhatDependsOnIt(@TempDir Path temp) throws Exception {
    Path file = temp.resolve("9.toml");
    URI unusedPort = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    new AlgorandChainFile(
            new RsmId(9),
            unusedPort,
            Bytes32.repeat((byte) 1),
            BridgeApps.of(1, 2, 3),
            1,
            ChainListing.NONE)
        .write(file);
    String third = " --chain " + file;

    mallard("token list", "--chain=" + a.path, "--chain=" + file)
        .fails("MKR: ", "the list leaves out chain 9", "algod at ")
        .omits("no wrapped token");
    assertContains(
        new JsonObject(mallard(line("token list" + third), "--json").fails().out()).encode(),
        wrapped(maker),
        "\"unreadChains\":[9]");

    String limit = "token limit MKR --none --from 61" + third;
    assertRefused(1, limit, b.key, "algod at ");
    assertRefused(1, limit + " --to 9", b.key, "algod at ");
    run(limit + " --to 62", b.key).prints("done: remove the limit");
  }

  @Test
  void aKeyWithoutAnEvmAccountLeavesAReadyProposalToOthers() throws Exception {
    handOver();
    String limit = "token limit MKR --from 61 --none";
    runUnfinished(limit, first).prints(RELEASES);
    runUnfinished(limit, second).prints(RELEASES);
    b.advanceTime(Duration.ofDays(1));

    assertRefused(
        1,
        limit,
        Accounts.keystore(folder, "own", new Ed25519Key(Wallet.testKey(3))),
        "any account can repeat this command");
  }

  @Test
  void symbolSharedByTwoTokensIsRejectedAsAmbiguous() throws Exception {
    addUsdt();
    String twin = TokenFixtures.deploy(folder, a.client, "Tether");
    runUnfinished("token add --limit 1000 " + twin, b.key);
    run("token add --limit 1000 " + twin, a.key);

    assertRefused(2, "token limit USDT --none", b.key, " or token " + twin);
    assertRefused(2, "transfer --amount 1 --token USDT", a.key, " or token " + twin);
  }
}
