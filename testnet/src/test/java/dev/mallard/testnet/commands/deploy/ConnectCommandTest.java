package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.config.input.Eip55;
import dev.mallard.node.provider.Ledgers;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.ValidatorNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code mallard connect} as run by two administrators, and the comparison of both chains by
 * {@code check --live}.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConnectCommandTest {
  private static final String CONNECTED = "The chains are connected";
  private static final String ZERO_ADDRESS = BridgeAddress.ZERO.toHex();

  private Path folder = Path.of("");
  @AutoClose private SetupChain a;
  @AutoClose private SetupChain b;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    folder = temp;
    a = new SetupChain(temp, 31431, 0);
    b = new SetupChain(temp, 31432, 1);
  }

  /** Reverts both chains to their initial state, including any clock that a test has advanced. */
  @BeforeEach
  void reset() throws IOException {
    a.restore();
    b.restore();
    a.forgetDeployment();
    b.forgetDeployment();
  }

  @ParameterizedTest
  @CsvSource({"2, 2, 4", "1, 1, 5", "2, 1, 4", "1, 2, 5"})
  void anEpochBetweenTwoRunsLeavesAWorkingBridge(int versionA, int versionB, int runs)
      throws Exception {
    a.deploy(versionA);
    b.deploy(versionB);
    mallard(connect(a)).fails(); // The other chain has no epoch yet.
    String output = mallard(connect(b, "--hand-over")).isUnfinished().text();
    assertContains(output, "Chain 31432 waits for chain 31431");
    assertEquals(ZERO_ADDRESS, b.bridge().peers(a.id).send(), "no deposit is possible yet");
    assertTrue(b.chainEnd().isAdmin(), "the administrator can still finish");

    a.endEpoch();
    for (int run = 3; run <= runs; run++) {
      assertFalse(output.contains(CONNECTED), output);
      String[] turn = connect(run % 2 == 1 ? a : b);
      output = run < runs ? mallard(turn).isUnfinished().text() : mallard(turn).succeeds().text();
    }

    assertContains(output, CONNECTED);
    for (List<SetupChain> pair : List.of(List.of(a, b), List.of(b, a))) {
      SetupChain from = pair.getFirst();
      SetupChain to = pair.getLast();
      assertEquals(
          from.outbox().firstEpoch(to.id).send(), to.inbox().stream(from.id).send().component3());
      assertEquals(to.file().bridge().toHex(), from.bridge().peers(to.id).send());
    }
    if (versionA == 2) {
      String named = versionB == 2 ? b.file().outbox().toHex() : ZERO_ADDRESS;
      assertEquals(named, a.outbox().outboxAt(b.id).send());
      assertEquals(b.file().inbox().toHex(), a.outbox().inboxAt(b.id).send());
    }
    assertEquals(List.of(), details(Severity.ERROR));
    assertEquals(List.of(), details(Severity.INCOMPLETE));
    assertEquals(versionA + versionB < 4, output.contains("Warning: contracts of chain"), output);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aWrongChainFileIsRefusedBeforeAnythingIsSent(int version) throws Exception {
    b.deploy(version);
    ChainFile other = b.file();
    b.forgetDeployment();
    a.deploy(version);
    b.deploy(version);
    ChainFile right = b.file();
    String typo = "0x000000000000000000000000000000000000dead";

    assertRefused(right.bridge().toHex(), typo, "no contract at bridge " + typo);
    assertRefused("tokens = []", "tokens = [\"" + typo + "\"]", "no contract at token");
    assertRefused(right.inbox().toHex(), right.registry().toHex(), "is not the Inbox");
    assertRefused(right.inbox().toHex(), other.inbox().toHex(), "the Outbox's inbox is");
    assertRefused(right.registry().toHex(), other.registry().toHex(), "the Outbox's registry is");
    assertRefused(right.bridge().toHex(), other.bridge().toHex(), "the TokenBridge's outbox is");
    assertRefused("id = 31432", "id = 31433", "the rpc serves chain 31432");
    assertRefused(Files.readString(b.path), a.file().toToml(), "both describe chain 31431");

    activate(a);
    activate(b);
    b.send(b.inbox(), b.inbox().addSource(a.id, a.registry().tableUpdate(BigInteger.ONE).send()));
    b.send(b.outbox(), b.outbox().setPrice(a.id, BigInteger.ONE, b.outbox().LONE_GAS().send()));
    b.send(b.bridge(), b.bridge().bindPeer(a.id, typo));
    assertRefused("", "", "chain 31432 has bound " + typo + " as the TokenBridge");
  }

  @Test
  void aDryRunShowsTheWarningsAndTheGatewayLinkOfTheRealRun() throws Exception {
    a.beginVersion20(4);
    a.deploy(2);
    mallard("gateway deploy", a.path, "--key", a.key, "--yes").succeeds();
    b.deploy(2);
    String[] expected = {
      "Warning: contracts of chain 31431: in version 2.0, ",
      "link the gateway permanently with " + Eip55.checksummed(b.file().gateway().orElseThrow())
    };
    mallard(connect(a, "--dry-run"))
        .succeeds(expected)
        .prints("set a rate limit for each token in both directions");

    activate(a);
    activate(b);
    long block = a.client.latestBlock();
    String plan = mallard(connect(a, "--dry-run")).succeeds().text();
    assertContains(plan, expected);
    assertFalse(plan.contains("on chain 31432, link"), "only its administrator links that gateway");
    assertEquals(block, a.client.latestBlock());

    mallard(connect(a)).isUnfinished();
    mallard(connect(b)).isUnfinished();
    mallard(connect(a)).isUnfinished(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void withoutAReviewOnlyNamedKeysBeginTheFirstEpoch(int version) throws Exception {
    a.deploy(2);
    activate(a);
    b.deploy(version);
    // A validator of the other chain is as much a third party here as any other account.
    Unrecorded.run(
        new Registration(b.file().registry(), b.admin(), a.validator.address())
            .planJoin(a.validator, a.endpoint(), Accounts.tokens(200)));
    String thirdParty = a.validator.address().toHex();
    String expected = b.validator.address().toHex();
    String line =
        "connect " + a.path + " " + b.path + " --coin-value 1 --limit 1000 --yes --key " + b.key;

    long block = b.client.latestBlock();
    for (String admitted :
        List.of(
            "",
            " --wait --timeout 1",
            " --admit 31431=" + thirdParty,
            " --admit " + expected + " --admit " + thirdParty,
            " --admit 7=" + expected)) {
      mallard(line + admitted).expect(2);
    }
    line += " --admit " + expected + " --admit 31431=" + thirdParty;
    mallard(line + " --admit 31432=0x" + "12".repeat(20)).fails();
    assertEquals(block, b.client.latestBlock());

    mallard(line).isUnfinished();
    assertEquals(
        List.of(b.validator.address()),
        new EvmDeployment(b.deployed())
            .registry().validatorSet(BigInteger.ONE).orElseThrow().table().validators().stream()
                .map(member -> member.key())
                .toList());
  }

  @Test
  void anotherAdministratorsShortNoticeMustBeAcceptedByName() throws Exception {
    a.deploy(2);
    b.deploy(2, "--notice-days=0.001");
    activate(a);
    activate(b);
    String line = "connect " + a.path + " " + b.path + " --coin-value 1 --limit 1000 --yes --key ";

    long block = a.client.latestBlock();
    mallard(line + a.key).fails("--accept shortened-delay");
    assertEquals(block, a.client.latestBlock());

    mallard(line + b.key).isUnfinished();
    mallard(line + a.key + " --accept shortened-delay").isUnfinished();
    assertTrue(a.client.latestBlock() > block);
  }

  @Test
  void rejectsADeploymentOtherThanTheOneThatWasOpened() throws Exception {
    a.deploy(2);
    b.deploy(2);
    mallard(connect(a)).fails();
    String opened = b.file().inbox().toHex();
    b.forgetDeployment();
    b.deploy(2);

    assertRefused("", "", "has bound " + opened + " as the Inbox");
  }

  @Test
  void aChainThatWasConnectedWithoutOpeningKeepsTheOldDigestOnBothSides() throws Exception {
    a.deploy(2);
    b.deploy(2);
    activate(a);
    activate(b);
    b.send(b.inbox(), b.inbox().addSource(a.id, a.registry().tableUpdate(BigInteger.ONE).send()));

    mallard(connect(a)).isUnfinished();
    mallard(connect(b)).succeeds(CONNECTED);
    assertEquals(ZERO_ADDRESS, a.outbox().outboxAt(b.id).send());
    assertHas(Severity.WARNING, "a forgery cannot be slashed yet");
  }

  @Test
  void bindsNoBridgeIfTheTrustedSetIsWrongOrExpired() throws Exception {
    a.deploy(1);
    b.deploy(1);
    activate(a);
    activate(b);
    byte[] own = b.registry().tableUpdate(BigInteger.ONE).send();
    b.send(b.inbox(), b.inbox().addSource(a.id, own));
    assertRefused("", "", "is not in the source's registry");

    b.send(b.inbox(), b.inbox().addSource(a.id, a.registry().tableUpdate(BigInteger.ONE).send()));
    b.advanceTime(Duration.ofDays(31));
    mallard(connect(a)).isUnfinished("epoch 1 has expired");
    assertEquals(ZERO_ADDRESS, a.bridge().peers(b.id).send());
  }

  @ParameterizedTest
  @ValueSource(longs = {-29, 365})
  void rejectsASetWithCorrectKeysButAWrongExpiry(long days) throws Exception {
    openBoth();
    byte[] set = a.registry().tableUpdate(BigInteger.ONE).send();
    ByteBuffer fields = ByteBuffer.wrap(set);
    int end = 1 + Long.BYTES; // The expiry follows the kind byte and the epoch.
    fields.putLong(end, fields.getLong(end) + Duration.ofDays(days).toSeconds());
    b.send(b.inbox(), b.inbox().addSource(a.id, set));

    assertRefused("", "", "is not in the source's registry with these keys, stakes and expiry");
    assertEquals(
        days > 0, details(Severity.WARNING).toString().contains("a forged validator set for 39"));
  }

  @Test
  void acceptsASetWhoseTrustingPeriodTheInboxShortened() throws Exception {
    openBoth();
    mallard(connect(b)).isUnfinished();
    a.endEpoch(); // This puts chain A's clock a week ahead of chain B's.
    a.deliverFirst(b);

    BigInteger weekLater = a.registry().epochs(BigInteger.TWO).send().component2();
    BigInteger end = weekLater.add(a.registry().tableSeconds().send());
    assertTrue(b.inbox().tableEnd(a.id).send().compareTo(end) < 0);
    assertHas(Severity.OK, "validator set of epoch 2 matches the source chain");
  }

  private void openBoth() throws Exception {
    for (SetupChain chain : List.of(a, b)) {
      chain.deploy(2);
      activate(chain);
    }
    a.send(a.outbox(), a.outbox().open(b.id, b.file().outbox().toHex(), b.file().inbox().toHex()));
    b.send(b.outbox(), b.outbox().open(a.id, a.file().outbox().toHex(), a.file().inbox().toHex()));
  }

  @Test
  void aLiveCheckComparesBothSidesOrSaysThatItCouldNot() throws Exception {
    a.deploy(2, "--notice-days=1");
    b.deploy(2);
    activate(a);
    activate(b);
    long block = a.client.latestBlock();
    mallard(connect(a, "--dry-run")).succeeds("open the stream", "set the price");
    assertEquals(block, a.client.latestBlock());
    Path config = ValidatorNode.init(folder.resolve("node"), a.path, b.path).config();
    assertChecked(config, "FAIL  stream 31431-31432: the Inbox has no validator set");

    for (SetupChain turn : List.of(a, b, a, b)) {
      mallard(connect(turn)).endsTurn();
    }
    assertChecked(config, "ok    stream 31431-31432: the Inbox's validator set of epoch 1");
    assertChecked(config, "WARN  contracts of chain 31431: a remote validator set is replaced");

    String full = Files.readString(config);
    Files.writeString(config, full.replaceAll("(?m)^chain-files.*$", ""));
    assertChecked(config, "ok    stream 31432-31431: the Inbox's validator set of epoch 1");
    String text = Files.readString(config);
    int remote = text.indexOf("[[remote]]");
    Files.writeString(
        config,
        text.substring(0, remote)
            + text.substring(remote)
                .replaceAll("(?m)^registry.*$", "contacts = [\"" + b.endpoint() + "\"]")
                .replaceAll("(?m)^rpc-urls.*$", ""));
    assertChecked(config, "WARN  connection to chain 31432: could not compare the two sides");
  }

  @Test
  void anAccumulatorThatTheSourceNeverHadIsAnError() throws Exception {
    a.deploy(2);
    b.deploy(2);
    activate(a);
    activate(b);
    for (SetupChain turn : List.of(a, b, a)) {
      mallard(connect(turn)).endsTurn();
    }
    String beforeTheEntry = a.snapshot();
    a.endEpoch();
    a.deliverFirst(b);
    assertHas(Severity.OK, "accumulator after 1 entry matches the source chain");
    a.endEpoch();
    assertHas(Severity.OK, "accumulator after 1 entry matches the source chain");

    a.revert(beforeTheEntry);
    assertHas(Severity.ERROR, "the Inbox accepted 1 entry, but the Outbox sent 0");
    assertHas(Severity.ERROR, "epoch 2 is not in the source's registry");
    a.advanceTime(Duration.ofHours(1));
    a.endEpoch();
    assertHas(Severity.ERROR, "accumulator after 1 entry does not match the source chain");
  }

  @Test
  void chainsThatUseDifferentDigestsAreAnError() throws Exception {
    a.deploy(2);
    b.deploy(2);
    mallard(connect(a)).fails();
    activate(b);
    b.send(b.outbox(), b.outbox().open(a.id, ZERO_ADDRESS, a.file().inbox().toHex()));

    assertRefused(
        "", "", "chain 31431 uses the version 2 digest, but the other chain uses version 1");
  }

  @Test
  void aLedgerTrustsTheSetWithWhichTheStreamBegins() throws Exception {
    a.deploy(2);
    String ledger = folder.resolve("ledger").toUri().toString();
    mallard("ledger members", ledger, "--id=9", "--member=" + a.admin().address() + "@127.0.0.1:1")
        .succeeds();
    Path file =
        Files.writeString(
            folder.resolve("9.toml"), mallard("ledger describe", ledger).succeeds().text());
    mallard(
            "connect",
            a.path,
            file,
            "--coin-value=2",
            "--admit=" + a.validator.address().toHex(),
            "--key",
            a.key,
            "--yes")
        .succeeds("warning: --coin-value has no effect for a ledger");
    BigInteger id = BigInteger.valueOf(9);
    assertEquals(ZERO_ADDRESS, a.outbox().outboxAt(id).send());
    assertEquals(new RsmId(9).asAddress().toHex(), a.outbox().inboxAt(id).send());

    a.endEpoch();
    mallard("ledger connect", ledger, a.path).succeeds();
    try (LedgerDesk desk =
        new LedgerDesk(new RsmId(9), Ledgers.open(URI.create(ledger)), InstantSource.system())) {
      assertEquals(1, desk.link(a.file().id()).believed().epoch().number());
    }
  }

  private String[] connect(SetupChain admin, String... options) {
    return Choices.complete(
        words(
            "connect", a.path.toString(), b.path.toString(), "--key", admin.key, "--yes", options));
  }

  private static void activate(SetupChain chain) throws IOException {
    Unrecorded.run(FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining());
  }

  /**
   * Replaces {@code right} with {@code wrong} in chain B's file, runs {@code connect} as chain A's
   * administrator, and asserts that it prints {@code reason} and sends nothing on chain A.
   */
  private void assertRefused(String right, String wrong, String reason) throws IOException {
    String text = Files.readString(b.path);
    Files.writeString(b.path, text.replace(right, wrong));
    long block = a.client.latestBlock();
    String output = mallard(connect(a)).text();
    assertContains(output, reason);
    assertEquals(block, a.client.latestBlock(), output);
    Files.writeString(b.path, text);
  }

  private List<String> details(Severity severity) throws IOException {
    return Comparison.compare(new EvmDeployment(a.deployed()), new EvmDeployment(b.deployed()))
        .stream()
        .filter(finding -> finding.severity() == severity)
        .map(Finding::detail)
        .toList();
  }

  private void assertHas(Severity severity, String text) throws IOException {
    List<String> details = details(severity);
    assertTrue(details.stream().anyMatch(detail -> detail.contains(text)), details::toString);
  }

  private static void assertChecked(Path config, String line) {
    mallard("check --live", "--config=" + config).prints(line);
  }
}
