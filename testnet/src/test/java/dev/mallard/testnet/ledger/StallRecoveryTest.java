package dev.mallard.testnet.ledger;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Fence;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.ledger.Recipient;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.signer.FakeSigner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that real nodes name a stalled part in their health, and recover without a restart. */
@Tag("system")
final class StallRecoveryTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final AtomicBoolean isFollowerStuck = new AtomicBoolean();
  private final AtomicBoolean isSubmitterStuck = new AtomicBoolean();

  /**
   * Completes after the test. Stuck calls block on this future, so during the test only the
   * watchdog can free their callers.
   */
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();

  @TempDir private Path folder = Path.of("");

  @AfterEach
  void releaseStuckCalls() {
    end.complete(true);
  }

  private Path file(long id) {
    return folder.resolve("chain-" + id).resolve("blocks.log");
  }

  private LedgerSide side(long id) throws IOException {
    Path home = Files.createDirectories(folder.resolve("chain-" + id));
    LogLedger.create(file(id));
    return new LedgerSide(new RsmId(id), 1, new LogLedger(file(id)), file(id).toUri(), home);
  }

  private static void start(LedgerSide one, LedgerSide other) throws IOException {
    one.connect(other);
    other.connect(one);
    one.start(other);
    other.start(one);
    sendBothWays(one, other);
    awaitRecovery(one, other);
  }

  private static void sendBothWays(LedgerSide one, LedgerSide other) throws IOException {
    List<LedgerMessage> message =
        List.of(new LedgerMessage(BridgeAddress.ZERO, BridgeAddress.ZERO, 0, Bytes.of(1)));
    one.ledger().desk().send(other.id(), message);
    other.ledger().desk().send(one.id(), message);
  }

  private static boolean hasArrived(LedgerSide from, LedgerSide to) throws IOException {
    return from.ledger().desk().link(to.id()).sent().count()
        == to.ledger().desk().link(from.id()).accepted().count();
  }

  private static List<String> failing(LedgerSide side) {
    return side.view().status().health().stream()
        .filter(check -> !check.ok())
        .map(Health::component)
        .toList();
  }

  private static void awaitFailing(LedgerSide side, String component) {
    waitForProcess(
        () -> component + " among " + failing(side),
        TIMEOUT,
        () -> failing(side).contains(component));
  }

  private static void awaitRecovery(LedgerSide one, LedgerSide other) {
    waitForProcess(
        () -> "messages to cross both ways, and no failing check: " + failing(one),
        TIMEOUT,
        () -> hasArrived(one, other) && hasArrived(other, one) && failing(one).isEmpty());
  }

  @Test
  void aSignerThatGoesSilentWithinItsResponses() throws Exception {
    try (LedgerSide one = side(1_001);
        LedgerSide other = side(1_002);
        FakeSigner signer = new FakeSigner(one.privateKey(0), 0)) {
      String identity =
          "signer = \"" + signer.url() + "\"\nsigner-key = \"" + signer.publicKey() + "\"";
      one.editConfig(text -> text.replaceFirst("(?m)^keystore.*\n.*", identity));
      for (LedgerSide side : List.of(one, other)) {
        side.editConfig(text -> text.replace("\"plain\"", "\"signed\""));
      }
      start(one, other);

      signer.withholdBodies(true);
      sendBothWays(one, other);
      awaitFailing(one, "signer");
      assertFalse(hasArrived(one, other));
      signer.withholdBodies(false);
      awaitRecovery(one, other);
    }
  }

  @Test
  void aSubmitterAndAFollowerWhoseCallsNeverReturn() throws Exception {
    try (LedgerSide one = side(1_001);
        LedgerSide other = side(1_002)) {
      one.editConfig(text -> text.replace("[delivery]", "[delivery]\nstall-seconds-max = 2"));
      one.use(stallingEnvironment(one.id()));
      start(one, other);

      isSubmitterStuck.set(true);
      sendBothWays(one, other);
      awaitFailing(one, "submitter 1002-1001");
      isSubmitterStuck.set(false);
      awaitRecovery(one, other);

      isFollowerStuck.set(true);
      sendBothWays(one, other);
      awaitFailing(one, "follower");
      isFollowerStuck.set(false);
      awaitRecovery(one, other);
    }
  }

  private void hangIf(AtomicBoolean isStuck) {
    if (isStuck.get()) {
      var _ = end.join();
    }
  }

  private NodeEnvironment stallingEnvironment(RsmId id) {
    Recipient recipient =
        (_, entries) ->
            Fence.request(() -> {
              hangIf(isSubmitterStuck);
              return Collections.nCopies(entries.size(), Outcome.EXECUTED);
            });
    return new NodeEnvironment() {
      @Override
      public ChainConnector chain(NodeConfig config, BridgeSigner key) {
        return new LedgerConnector(
            new LedgerDesk(
                id, new StallingLedger(new LogLedger(file(id.value()))), InstantSource.system()),
            Optional.of(recipient),
            key.address(),
            Duration.ofMillis(config.chain().pollMillis()),
            Duration.ofSeconds(10));
      }
    };
  }

  /** A ledger whose head can become unreadable for the follower. */
  private final class StallingLedger implements Ledger {
    private final Ledger ledger;

    StallingLedger(Ledger ledger) {
      this.ledger = ledger;
    }

    @Override
    public String name() {
      return ledger.name();
    }

    @Override
    public long newest() throws IOException {
      // Only the follower's poll hangs. An append reads the head too, but it holds the connector's
      // lock, and would block everything else.
      if (StackWalker.getInstance()
          .walk(frames -> frames.noneMatch(frame -> frame.getMethodName().startsWith("append")))) {
        hangIf(isFollowerStuck);
      }
      return ledger.newest();
    }

    @Override
    public NavigableMap<Long, byte[]> read(long from, int blocksMax) throws IOException {
      return ledger.read(from, blocksMax);
    }

    @Override
    public boolean append(long number, byte[] block) throws IOException {
      return ledger.append(number, block);
    }

    @Override
    public void close() {
      ledger.close();
    }
  }
}
