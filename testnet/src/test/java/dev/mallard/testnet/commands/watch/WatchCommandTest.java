package dev.mallard.testnet.commands.watch;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.TestBridge.HOLDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.config.KeyLocation;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TestToken;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import dev.mallard.testnet.signer.FakeSigner;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.web3j.abi.datatypes.Utf8String;

/**
 * Tests the watcher on real contracts, with each kind of forgery that docs/reference/SECURITY.md
 * names. Chain A's validator signs the forgeries.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WatchCommandTest {
  private static final Duration HOUR = Duration.ofMinutes(61);

  @AutoClose private final Chains chains = new Chains(Access.COMMAND);
  @AutoClose private TestBridge bridge;
  private SetupChain a;
  private SetupChain b;
  private Path folder;
  private SteppedWatcher watcher;

  enum Forgery {
    PAYOUT,
    STORED_TRANSFER,
    MESSAGE,
    REFUND,
    CANCELLATION,
    ANNOUNCEMENT,
    VALIDATOR_SET
  }

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new TestBridge(temp, 2, "--notice-days=1");
    a = bridge.a;
    b = bridge.b;
    bridge.transfer(a, 5_000, HOLDER);
    bridge.relay(a);
    bridge.transfer(b, 1_000, HOLDER);
    bridge.limitPayouts(b);
  }

  @BeforeEach
  void reset(@TempDir Path temp) throws IOException {
    bridge.restore();
    folder = temp;
    openWatcher();
  }

  @AfterEach
  void closeWatcher() throws IOException {
    watcher.close();
  }

  private void openWatcher() throws IOException {
    openWatcher(guardianKey());
  }

  private void openWatcher(AccountKey guardian) throws IOException {
    watcher = guard(bridge, chains, folder, guardian);
  }

  static AccountKey guardianKey() {
    return Accounts.key(1);
  }

  /** Returns a watcher that can pause chain B. */
  static SteppedWatcher guard(TestBridge bridge, Chains chains, Path folder, AccountKey guardian)
      throws IOException {
    return new SteppedWatcher(
        folder,
        chains,
        List.of(
            new WatchedEndpoints(List.of(bridge.a.file()), Optional.empty()),
            new WatchedEndpoints(List.of(bridge.b.file()), Optional.of(guardian))),
        1,
        Duration.ZERO,
        chains.open(bridge.b.file()).time());
  }

  private Map<String, String> pollAfter(Duration time) throws IOException {
    a.advanceTime(time);
    b.advanceTime(time);
    watcher.poll(chains.open(b.file()).time());
    return watcher.alerts();
  }

  private boolean isPaused() throws Exception {
    return b.bridge().isPaused(a.id).send();
  }

  private void assertAlert(String kind, String... parts) {
    assertTrue(watcher.alerts().containsKey(kind), watcher.alerts()::toString);
    assertContains(watcher.alerts().get(kind), parts);
  }

  private Inbox.Entry forge(Forgery kind) throws Exception {
    Inbox.Entry transfer = bridge.sent(b).getLast();
    return switch (kind) {
      case PAYOUT -> bridge.forged(a, 2, 9_000);
      case STORED_TRANSFER -> Forger.withFlags(bridge.forged(a, 2, 0), OutboxEntry.KEEP);
      case MESSAGE -> entry(0, Bytes.of(1));
      case REFUND ->
          entry(
              OutboxEntry.SYSTEM,
              Bytes.of(2),
              Bytes.ofUnsignedLong(transfer.index.longValue()),
              Bytes.of(2),
              Bytes.fromHexString(transfer.sender),
              Bytes.of(0, 0),
              Bytes.wrap(transfer.payload));
      case CANCELLATION ->
          entry(
              OutboxEntry.SYSTEM,
              Bytes.of(6),
              Bytes.wrap(bridge.hashes(b, List.of(transfer)).getFirst()));
      case ANNOUNCEMENT -> entry(OutboxEntry.SYSTEM, Bytes.of(7, 1));
      case VALIDATOR_SET -> entry(OutboxEntry.SYSTEM, Bytes.wrap(foreignSet()));
    };
  }

  /**
   * Returns chain B's validators encoded as a validator set of epoch 2, for use as a forged set of
   * chain A.
   */
  private byte[] foreignSet() throws Exception {
    return ByteBuffer.wrap(b.registry().tableUpdate(BigInteger.ONE).send()).putLong(1, 2).array();
  }

  private static Inbox.Entry entry(int flags, Bytes... payload) {
    Bytes account = Bytes.fromHexString(HOLDER);
    return InboxCalls.entry(
        new OutboxEntry(
            2, account, account, 0, flags, 0, BigInteger.ZERO, Bytes.concatenate(payload)));
  }

  @ParameterizedTest
  @EnumSource(Forgery.class)
  void aForgeryFromAnIdleSourcePausesAfterTheMargin(Forgery kind) throws Exception {
    bridge.deliver(a, List.of(forge(kind)));
    assertFalse(pollAfter(Duration.ZERO).containsKey("forgery"));
    assertFalse(isPaused());

    Map<String, String> alerts = pollAfter(Duration.ofMinutes(5));

    assertTrue(isPaused(), alerts::toString);
    assertAlert("forgery", "entries up to 2", "had sent only 1");
    assertEquals(
        kind == Forgery.PAYOUT || kind == Forgery.REFUND, alerts.containsKey("forged_payouts"));
    assertEquals(kind == Forgery.ANNOUNCEMENT, alerts.containsKey("replacement"));
    assertEquals(kind == Forgery.VALIDATOR_SET, alerts.get("mismatch").contains("set of epoch 2"));
    assertFalse(a.registry().isSlashed(a.validator.address().toHex()).send());
  }

  @Test
  void aReplacedEntryPausesAtOnceAndTheRecoveryEndsTheAlerts() throws Exception {
    for (int sent = 0; sent < 3; sent++) {
      bridge.transfer(a, 600, HOLDER);
    }
    List<Inbox.Entry> entries = List.of(bridge.sent(a).get(1), bridge.forged(a, 3, 9_000));
    byte[] anchor = b.inbox().stream(a.id).send().component4();
    bridge.deliver(a, entries);
    pollAfter(Duration.ZERO);
    assertTrue(isPaused());
    assertAlert("mismatch", "suggests a forged payout");
    assertTrue(pollAfter(Duration.ofMinutes(1)).get("forged_payouts").endsWith(": 2"));

    b.send(b.bridge(), b.bridge().cancel(BigInteger.TWO));
    a.advanceTime(Duration.ofDays(70));
    b.advanceTime(Duration.ofDays(77));
    a.endEpoch();
    b.send(b.outbox(), b.outbox().announceReplacement(a.id));
    assertFalse(pollAfter(Duration.ofHours(25)).containsKey("forged_payouts"));
    assertFalse(isPaused(), "another pause would restart the notice");
    b.send(
        b.inbox(),
        b.inbox()
            .reanchor(
                a.id,
                a.registry().tableUpdate(BigInteger.TWO).send(),
                BigInteger.ONE,
                BigInteger.ONE));
    pollAfter(HOUR);
    b.send(b.inbox(), b.inbox().unwind(a.id, anchor, bridge.hashes(a, entries)));
    assertEquals(
        Set.of("expiry"), pollAfter(HOUR).keySet(), "only the reverse stream's set is left");
    assertFalse(isPaused());
  }

  @Test
  void theAdministratorsKeyProlongsThePauseOnlyWhileTheForgersCanBePaid() throws Exception {
    bridge.deliver(a, List.of(forge(Forgery.PAYOUT)));
    pollAfter(Duration.ZERO);
    pollAfter(HOUR);
    for (int days = 0; days < 42; days += 6) {
      pollAfter(Duration.ofDays(6));
      assertTrue(isPaused(), watcher.alerts()::toString);
    }

    b.send(b.bridge(), b.bridge().cancel(BigInteger.ONE));
    BigInteger end = b.bridge().pausedUntil(a.id).send();
    pollAfter(HOUR);
    pollAfter(Duration.ofDays(6));
    assertEquals(end, b.bridge().pausedUntil(a.id).send(), "the notice needs the pause to end");
  }

  @Test
  void aNewWatcherPausesAPayoutWhoseSetExpiredAtTimeZero() throws Exception {
    byte[] backdated = ByteBuffer.wrap(foreignSet()).putLong(9, 0).array();
    Inbox.Entry set = entry(OutboxEntry.SYSTEM, Bytes.wrap(backdated));
    set =
        new Inbox.Entry(
            BigInteger.valueOf(3),
            set.sender,
            set.recipient,
            set.gasLimit,
            set.flags,
            set.deadline,
            set.fee,
            set.payload);
    bridge.deliver(a, List.of(forge(Forgery.PAYOUT), set));
    assertEquals(BigInteger.ZERO, b.inbox().tableEnd(a.id).send());
    for (int polls = 0; polls < 2; polls++) {
      a.advanceTime(HOUR);
      b.advanceTime(HOUR);
      watcher.pollFirst(chains.open(b.file()).time());
    }
    assertTrue(isPaused(), watcher.alerts()::toString);
  }

  @Test
  void aWrongRpcAtTheFirstStartCausesNoPause() throws Exception {
    for (String ofA : List.of("-", "-", "+", "-")) {
      assertFalse(isPaused());
      bridge.transfer(a, 600, HOLDER);
      bridge.relay(a);
      watcher.close();
      watcher =
          new SteppedWatcher(
              folder,
              chains,
              List.of(
                  endpoints(a, ofA, b),
                  new WatchedEndpoints(List.of(b.file()), Optional.of(guardianKey()))),
              1,
              Duration.ZERO,
              Optional.of(SteppedWatcher.MARGIN),
              chains.open(b.file()).time());
      Instant start = chains.open(b.file()).time();
      for (int seconds = 0; seconds <= 40; seconds += 20) {
        watcher.pollFirst(start.plusSeconds(seconds));
      }
      assertEquals(ofA.equals("-"), watcher.alerts().containsKey("unchecked"));
    }
    assertTrue(isPaused(), "the third start has read both chains");
  }

  @Test
  void aFalseBundleNumberIsAnAlert() throws Exception {
    bridge.sendInOneBlock(3);
    bridge.relay(a);
    assertEquals(Map.of(), pollAfter(HOUR));
    bridge.transfer(a, 1, HOLDER);
    bridge.transfer(a, 1, HOLDER);
    bridge.relay(a);
    pollAfter(HOUR);
    assertAlert("bundle_number", "entry 6 in bundle 3", "has it in bundle 4");
    assertFalse(isPaused());
  }

  @Test
  void governanceIsReportedAlsoIfItChangedWhileTheWatcherWasStopped() throws Exception {
    assertEquals(Map.of(), pollAfter(HOUR));
    watcher.close();
    b.send(b.bridge(), b.bridge().setGuardian(TestBridge.REFUND_TO));
    b.send(
        b.bridge(), b.bridge().setLimit(bridge.token(b), a.id, BigInteger.ZERO, BigInteger.ZERO));
    b.send(b.outbox(), b.outbox().announceReplacement(a.id));
    openWatcher();
    pollAfter(Duration.ofHours(25));
    assertAlert(
        "change",
        "the guardian of the TokenBridge on chain 31452 is now " + TestBridge.REFUND_TO,
        "is now none");
    assertAlert("guardian", TestBridge.REFUND_TO);
    assertAlert("replacement", "chain 31452");

    b.send(b.inbox(), b.inbox().renewTable(a.id, foreignSet()));
    assertFalse(pollAfter(Duration.ofDays(27)).containsKey("change"));
    assertAlert("mismatch", "is not in the source's registry");
    assertAlert("expiry", "expires at");
  }

  /**
   * The first two arguments list the RPC endpoints of chains A and B. A plus is a working endpoint,
   * and a minus is an endpoint that serves the wrong chain.
   */
  @ParameterizedTest
  @CsvSource({"-++, +-+, 2, true", "+, --+, 1, true", "+-, ++, 2, false"})
  void anyQuorumOfWorkingEndpointsIsAudited(String ofA, String ofB, int quorum, boolean isReported)
      throws Exception {
    watcher.close();
    b.send(b.outbox(), b.outbox().announceReplacement(a.id));
    watcher =
        new SteppedWatcher(
            folder,
            chains,
            List.of(endpoints(a, ofA, b), endpoints(b, ofB, a)),
            quorum,
            Duration.ZERO,
            chains.open(b.file()).time());
    for (int audits = 0; audits < 3; audits++) {
      pollAfter(HOUR);
    }
    assertEquals(isReported, watcher.alerts().containsKey("replacement"));
    assertEquals(!isReported, watcher.alerts().containsKey("audit_failed"));
  }

  @Test
  void aStalledEndpointGivesWayAndAHaltedChainIsStillAudited() throws Exception {
    watcher.close();
    String head = "\"0x" + Long.toHexString(b.client.latestBlock()) + "\"";
    try (DialectProxy stalled = new DialectProxy(b.rpcUrl())) {
      stalled.setRules(
          List.of(call ->
              new DialectProxy.Call(
                      new JsonObject(call.json().encode().replace("\"latest\"", head)),
                      call.batchSize(),
                      call.anvil())
                  .forward()));
      List<ChainDescriptor> ofB = List.of(b.file().withRpc(URI.create(stalled.url())), b.file());
      watcher =
          new SteppedWatcher(
              folder,
              chains,
              List.of(endpoints(a, "+", b), new WatchedEndpoints(ofB, Optional.empty())),
              1,
              Duration.ofMinutes(5),
              chains.open(b.file()).time());
      assertEquals(Map.of(), pollAfter(Duration.ZERO));
      b.send(b.outbox(), b.outbox().announceReplacement(a.id));
      for (int audits = 0; audits < 2; audits++) {
        b.advanceTime(HOUR);
        watcher.poll(chains.open(b.file()).time());
      }
      assertAlert("replacement", "chain 31452");
    }
  }

  @Test
  void anOutageKeepsTheTimeOfTheLastAudit() throws Exception {
    watcher.close();
    try (DialectProxy proxy = new DialectProxy(b.rpcUrl())) {
      List<ChainDescriptor> ofB = List.of(b.file().withRpc(URI.create(proxy.url())));
      watcher =
          new SteppedWatcher(
              folder,
              chains,
              List.of(endpoints(a, "+", b), new WatchedEndpoints(ofB, Optional.empty())),
              1,
              Duration.ofMinutes(5),
              chains.open(b.file()).time());
      pollAfter(Duration.ZERO);
      Instant audited = watcher.auditedAt().orElseThrow();
      proxy.setRules(List.of(_ -> DialectProxy.error(-32000, "out of order")));
      assertTrue(pollAfter(HOUR).containsKey("audit_failed"));
      assertFalse(watcher.alerts().containsKey("unaudited"));
      assertEquals(Optional.of(audited), watcher.auditedAt());
      // Only the audit reads balances, so the streams are still watched.
      proxy.setRules(List.of(DialectRules.lacks("eth_getBalance")));
      pollAfter(HOUR.multipliedBy(5));
      assertAlert("unaudited", proxy.url());
      proxy.setRules(List.of());
      assertFalse(pollAfter(HOUR).containsKey("unaudited"));
      assertTrue(watcher.auditedAt().orElseThrow().isAfter(audited));
    }
  }

  private static WatchedEndpoints endpoints(SetupChain chain, String pattern, SetupChain other)
      throws IOException {
    ChainDescriptor file = chain.file();
    return new WatchedEndpoints(
        pattern
            .chars()
            .mapToObj(sign -> sign == '+' ? file : file.withRpc(other.rpcUrl()))
            .toList(),
        Optional.empty());
  }

  @Test
  void failedPausesLeaveOneRecordAndSucceedOnceTheGuardianIsFunded() throws Exception {
    bridge.transfer(a, 1, HOLDER);
    bridge.deliver(a, List.of(forge(Forgery.PAYOUT)));
    String guardian = guardianKey().evmAddress().toHex();
    b.setBalance(guardian, BigInteger.ZERO);
    for (int attempt = 0; attempt < 2; attempt++) {
      pollAfter(Duration.ofMinutes(1));
    }
    assertAlert("not_paused", "funds");
    try (Stream<Path> files = Files.walk(folder)) {
      assertEquals(1, files.filter(file -> file.getParent().endsWith("open")).count());
    }
    b.setBalance(guardian, Accounts.tokens(1));
    pollAfter(Duration.ofMinutes(1));
    assertTrue(isPaused());
  }

  @Test
  void aLimitDoesNotChangeWhenItsTokensDecimalsBecomeKnown() throws Exception {
    String token =
        a.client.deploy(
            a.admin(), TestToken.BINARY, List.of(new Utf8String("New"), new Utf8String("NEW")));
    BigInteger capacity = BigInteger.TEN.pow(20);
    a.send(a.bridge(), a.bridge().registerHome(token));
    a.send(a.bridge(), a.bridge().setLimit(token, b.id, capacity, capacity));
    pollAfter(HOUR);
    b.send(
        b.bridge(), b.bridge().registerWrapped(a.id, token, "New", "NEW", BigInteger.valueOf(18)));
    assertEquals(Map.of(), pollAfter(HOUR));
  }

  @Test
  void aRemoteSignerIsCheckedWithoutASignature() throws Exception {
    watcher.close();
    int port;
    try (FakeSigner signer = new FakeSigner(Wallet.testKey(1), 0)) {
      port = signer.url().getPort();
      openWatcher(
          new KeyLocation.Signer(
                  signer.url(), Bytes.fromHexString(signer.publicKey()), Optional.empty())
              .open(SignatureSchemes.fastest(), Duration.ofMinutes(1), "--signer"));
      assertEquals(Map.of(), pollAfter(HOUR));
      assertEquals(0, signer.signatures());
    }
    pollAfter(HOUR);
    assertAlert("guardian", "the signer at 127.0.0.1");
    try (FakeSigner _ = new FakeSigner(Wallet.testKey(2), port)) {
      pollAfter(HOUR);
      assertAlert("guardian", "set --signer-key");
    }
  }

  @Test
  void theProcessAlertsAndPausesAfterAKill() throws Exception {
    List<String> posted = new CopyOnWriteArrayList<>();
    try (StubHttpServer hook =
        StubHttpServer.responding(body -> String.valueOf(posted.add(body)))) {
      try (WatcherProcess first = launch("--webhook=" + hook.url())) {
        await(first, first::isUpToDate);
        assertTrue(first.api().isReady());
        mallard(
                "watch",
                a.path,
                b.path,
                "--rpc=" + a.id + "=" + a.file().rpc(),
                "--rpc=" + b.id + "=" + b.file().rpc(),
                "--data-dir=" + folder.resolve("data"))
            .fails("another watcher");
        bridge.transfer(a, 1, HOLDER);
        bridge.deliver(a, List.of(forge(Forgery.PAYOUT)));
        await(first, () -> posted.toString().contains("no guardian's key"));
        assertFalse(first.api().isReady());
        first.process().killNow();
      }
      assertFalse(isPaused());
      try (FakeSigner signer = new FakeSigner(Wallet.testKey(1), 0);
          WatcherProcess second =
              launch(
                  "--webhook=" + hook.url(),
                  "--signer=" + signer.url(),
                  "--signer-key=" + signer.publicKey(),
                  "--at=" + b.id,
                  "--pause-unchecked=never")) {
        await(second, () -> isPaused() && posted.toString().contains("resolved"));
        assertContains(posted.toString(), "mallard recover report --from " + a.id);
        try (Stream<Path> files = Files.list(folder.resolve("data"))) {
          assertEquals(1, files.filter(file -> file.toString().contains("evidence-")).count());
        }
      }
    }
  }

  private WatcherProcess launch(String... options) throws IOException {
    return WatcherProcess.start(
        folder,
        List.of(a.path, b.path),
        Stream.concat(
                Stream.of(a.path.toString(), b.path.toString(), "--head-age-max=0"),
                Stream.of(options))
            .toList(),
        command -> ChildProcess.start("watcher", command, folder, folder.resolve("log")));
  }

  private static void await(WatcherProcess watcher, Callable<Boolean> condition) {
    waitForProcess(
        watcher.process()::logTail, Duration.ofMinutes(3), Duration.ofMillis(300), condition);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --key=k.json | add --pause-unchecked
          --key=k.json --pause-unchecked=1h | a number of seconds
          --key=k.json --pause-unchecked=5 | shorter than --grace
          --rpc-quorum=1 | give --rpc 31451=URL
          --rpc=31451=http://127.0.0.1:1 | give --rpc 31452=URL
          --rpc=31451=http://127.0.0.1:1 --rpc=31451=http://127.0.0.1:2 --rpc=31452=http://127.0.0.1:3 | no majority
          --pause-unchecked=600 | add --key, --signer or --wallet
          --wallet=http://127.0.0.1 | add --pause-unchecked
          --export=out | Unknown option
          --rpc=31451=http://127.0.0.1:1 --rpc-quorum=2 | which has 1
          --rpc=http://127.0.0.1/?key=secret | needs its chain
          --rpc=7=http://127.0.0.1/secret | not watched
          --rpc=31451=http://127.0.0.1 --rpc=31451=http://127.0.0.1/ | twice
          --rpc=31451=http://127.0.0.1 --rpc=31451=http://a:secret@127.0.0.1:80 --rpc-quorum=2 | twice
          @missing | argument file
          --clock-margin=0 | not between
          --at=7 | not a watched chain
          --api-host=0.0.0.0 | --api-token-file
          --api-trusted-proxies=10.0.0.1,proxy | no host names
          """)
  void badOptionsAreRefused(String options, String error) throws IOException {
    List<String> words = new ArrayList<>(List.of("watch", a.path.toString(), b.path.toString()));
    words.addAll(List.of(options.split(" ", -1)));
    if (!options.contains("--rpc")) {
      words.addAll(WatcherProcess.rpcOptions(List.of(a.path, b.path)));
    }
    mallard(words.toArray(String[]::new)).prints(error, "--help").omits("secret");
  }
}
