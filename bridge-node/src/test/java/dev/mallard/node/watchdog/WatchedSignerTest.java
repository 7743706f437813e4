package dev.mallard.node.watchdog;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.node.watchdog.WatchdogRig.LIMIT_SECONDS;
import static dev.mallard.node.watchdog.WatchdogRig.NOTICE_SECONDS;
import static dev.mallard.node.watchdog.WatchdogRig.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the watchdog on a remote signer. */
final class WatchedSignerTest {
  private static final byte[] TEXT = {1};

  private final WatchdogRig rig = new WatchdogRig();
  private final Watchdog watchdog = new Watchdog(LIMIT_SECONDS, rig, rig);
  private final AtomicInteger clients = new AtomicInteger();
  @AutoClose private final StuckCall stuck = new StuckCall();

  /**
   * A fake client of a remote signer, which runs an action before it signs. Each signature encodes
   * the client's number, so that tests can tell which client has signed.
   */
  private record Client(int number, Runnable action) implements BridgeSigner {
    @Override
    public BridgeAddress address() {
      return BridgeAddress.ZERO;
    }

    @Override
    public Signature sign(byte[] text) {
      action.run();
      return signature(number);
    }
  }

  private static Signature signature(int client) {
    return new Signature(Bytes.repeat((byte) client, Signature.BYTES));
  }

  /**
   * Returns a watched signer whose first client runs the action before each signature. The clients
   * that the watchdog creates in later rebuilds do not run it.
   */
  private BridgeSigner signer(Runnable first) throws IOException {
    return watchdog.signer(() -> {
      int number = clients.incrementAndGet();
      return new Client(number, number == 1 ? first : () -> {});
    });
  }

  private List<String> failing(BridgeSigner signer) {
    return watchdog.health(signer).stream().map(Health::component).toList();
  }

  private static void refuse() {
    throw new SignerUnavailableException("refused", new IOException());
  }

  @Test
  void aStuckClientIsReplacedAndItsLateFailureIsIgnored() throws Exception {
    BridgeSigner signer =
        signer(() -> {
          stuck.run();
          refuse();
        });
    Future<Signature> caller = inBackground(() -> signer.sign(TEXT));
    stuck.awaitCalls(1);
    rig.pass(1 + LIMIT_SECONDS, watchdog::onTick);
    assertEquals(List.of("signer"), failing(signer));
    assertFalse(caller.isDone());

    rig.pass(NOTICE_SECONDS, watchdog::onTick);
    assertInstanceOf(
        SignerUnavailableException.class,
        assertThrows(ExecutionException.class, caller::get).getCause());
    assertEquals(signature(2), signer.sign(TEXT));

    stuck.close();
    rig.awaitReturns();
    rig.pass(1, watchdog::onTick);
    assertEquals(List.of(), failing(signer));
    assertEquals(Map.of("signer", 1L), watchdog.rebuilds());
  }

  @Test
  void aClientThatKeepsFailingIsReplacedAndReportedUntilTheNewOneSigns() throws Exception {
    BridgeSigner signer = signer(WatchedSignerTest::refuse);
    rig.pass(
        1 + LIMIT_SECONDS + NOTICE_SECONDS,
        () -> {
          assertThrows(SignerUnavailableException.class, () -> signer.sign(TEXT));
          watchdog.onTick();
        });
    assertEquals(List.of("signer"), failing(signer));
    assertEquals(signature(2), signer.sign(TEXT));
    rig.pass(1, watchdog::onTick);
    assertEquals(List.of(), failing(signer));
  }

  @Test
  void abandonedCallsAreBounded() throws Exception {
    BridgeSigner signer = watchdog.signer(() -> new Client(1, stuck));
    for (int call = 1; call <= WatchedPart.ABANDONED_MAX; call++) {
      Future<Signature> caller = inBackground(() -> signer.sign(TEXT));
      stuck.awaitCalls(call);
      Map<String, Long> expected = Map.of("signer", (long) call);
      // Stop advancing the time once the signer is rebuilt. The rebuild makes the waiting calls
      // fail, and those failures could cause a further rebuild.
      for (int i = 0; i < 12 * LIMIT_SECONDS && !expected.equals(watchdog.rebuilds()); i++) {
        rig.pass(1, watchdog::onTick);
      }
      assertEquals(expected, watchdog.rebuilds());
      assertThrows(ExecutionException.class, caller::get);
    }
    Future<Signature> last = inBackground(() -> signer.sign(TEXT));
    stuck.awaitCalls(WatchedPart.ABANDONED_MAX + 1);
    rig.pass(24 * LIMIT_SECONDS, watchdog::onTick);
    assertEquals(Map.of("signer", (long) WatchedPart.ABANDONED_MAX), watchdog.rebuilds());
    assertFalse(last.isDone());
    assertTrue(watchdog.health(new Client(1, stuck)).getFirst().remedy().startsWith("restart"));
  }

  @Test
  void aCallersInterruptReachesItsCall() throws Exception {
    BridgeSigner signer =
        signer(() -> {
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
        });
    AtomicBoolean isFlagKept = new AtomicBoolean();
    Thread caller =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              var _ = signer.sign(TEXT);
              isFlagKept.set(Thread.currentThread().isInterrupted());
            });
    caller.interrupt();
    waitFor("the interrupted call to end", isFlagKept::get);
  }

  @Test
  void aWatchdogThatIsOffWrapsNothing() throws Exception {
    Client client = new Client(1, () -> {});
    assertSame(client, new Watchdog(0, rig, rig).signer(() -> client));
  }
}
