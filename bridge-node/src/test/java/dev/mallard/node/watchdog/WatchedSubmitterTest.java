package dev.mallard.node.watchdog;

import static dev.mallard.node.watchdog.WatchdogRig.LIMIT_SECONDS;
import static dev.mallard.node.watchdog.WatchdogRig.NOTICE_SECONDS;
import static dev.mallard.node.watchdog.WatchdogRig.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Fence;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests which results of a submitter are a stall, and that an abandoned call sends nothing. */
final class WatchedSubmitterTest {
  private static final Delivery DELIVERY =
      new Delivery(
          Blocks.STREAM,
          0,
          Hash32.ZERO,
          List.of(Blocks.entry(1, 1, 1)),
          Epoch.FIRST,
          1,
          Hash32.ZERO,
          Bytes.of(1),
          Bytes.repeat((byte) 1, 64));
  private static final Submission SENT = new Submission.Sent(Hash32.ZERO, 0);
  private static final int REBUILD_SECONDS = 1 + LIMIT_SECONDS + NOTICE_SECONDS;

  private final WatchdogRig rig = new WatchdogRig();
  private final WatchedPart part =
      new WatchedPart(HealthCode.SUBMITTER.ofNode(), 1_000L * LIMIT_SECONDS, rig);
  private final AtomicInteger instances = new AtomicInteger();

  /** The number of each instance that has sent a transaction. */
  private final List<Integer> senders = new CopyOnWriteArrayList<>();

  @AutoClose private final StuckCall stuck = new StuckCall();
  private volatile WatchedPart.Work<Submission> first = () -> SENT;
  private volatile boolean isAtFeeBound;
  private volatile boolean isChainAtFault;
  private volatile long delivered;
  private final WatchedSubmitter submitter =
      new WatchedSubmitter(part, Instance::new, this::stream);

  /**
   * A fake submitter. Only the first instance misbehaves, so the instances that the watchdog
   * creates in rebuilds work.
   */
  private final class Instance implements DeliverySubmitter {
    private final int number = instances.incrementAndGet();

    @Override
    public Submission submit(Delivery delivery) throws ChainUnavailableException {
      Submission result = number == 1 ? first.run() : SENT;
      var _ = Fence.request(() -> senders.add(number));
      return result;
    }

    @Override
    public SubmissionStatus check(Submission.Sent sent) {
      return new SubmissionStatus.Pending(sent);
    }

    @Override
    public boolean isAtFeeBound() {
      return isAtFeeBound;
    }
  }

  private Optional<DestinationStatus> stream() {
    return Optional.of(
            new DestinationStatus(
                Blocks.STREAM, 1_000, 1_000, delivered, 0, 0, 0, 0, 0, "", Wait.NONE, ""))
        .filter(_ -> !isChainAtFault);
  }

  private void tick() {
    part.watch(submitter);
    part.onTick(rig.nowMillis());
  }

  /** Submits each second until a rebuild could be due, and returns whether there was one. */
  private boolean isRebuilt(WatchedPart.Work<Submission> result) {
    first = result;
    rig.pass(
        REBUILD_SECONDS,
        () -> {
          try {
            var _ = submitter.submit(DELIVERY);
          } catch (ChainUnavailableException e) {
            assertEquals("refused", e.getMessage());
          }
          tick();
        });
    return part.rebuilds() > 0;
  }

  private static Submission refuse() throws ChainUnavailableException {
    throw new ChainUnavailableException("refused");
  }

  @Test
  void aStuckCallIsAbandonedAndSendsNothingAfterItsLateReturn() throws Exception {
    first =
        () -> {
          stuck.run();
          Thread.interrupted(); // The fence must not depend on this flag.
          return SENT;
        };
    Future<Submission> caller = inBackground(() -> submitter.submit(DELIVERY));
    stuck.awaitCalls(1);
    rig.pass(REBUILD_SECONDS, this::tick);
    assertInstanceOf(
        ChainUnavailableException.class,
        assertThrows(ExecutionException.class, caller::get).getCause());
    assertTrue(part.health(rig.nowMillis()).isPresent());
    assertEquals(SENT, submitter.submit(DELIVERY));

    stuck.close();
    rig.awaitReturns();
    tick();
    assertEquals(List.of(2), senders);
    assertEquals(Optional.empty(), part.health(rig.nowMillis()));
  }

  @Test
  void aLongCallWhoseRequestsEndIsNoStall() throws Exception {
    first =
        () -> {
          rig.pass(
              10 * LIMIT_SECONDS,
              () -> {
                var _ = Fence.request(() -> true);
                tick();
              });
          return SENT;
        };
    assertEquals(SENT, submitter.submit(DELIVERY));
    assertEquals(0, part.rebuilds());
  }

  @Test
  void aSlowRequestIsAStallOnlyAfterItsAllowance() throws Exception {
    first =
        () ->
            Fence.request(
                Duration.ofMinutes(10),
                () -> {
                  var _ = Fence.request(() -> true);
                  stuck.run();
                  return SENT;
                });
    Future<Submission> caller = inBackground(() -> submitter.submit(DELIVERY));
    stuck.awaitCalls(1);
    rig.pass(600 + LIMIT_SECONDS, this::tick);
    assertEquals(Optional.empty(), part.health(rig.nowMillis()));
    rig.pass(1 + NOTICE_SECONDS, this::tick);
    assertEquals(1, part.rebuilds());
    assertThrows(ExecutionException.class, caller::get);
  }

  @Test
  void failuresOnASoundChainAreAStall() throws Exception {
    assertTrue(isRebuilt(WatchedSubmitterTest::refuse));
    assertEquals(SENT, submitter.submit(DELIVERY));
  }

  @Test
  void probesDoNotHideFailingSubmissions() throws Exception {
    first = WatchedSubmitterTest::refuse;
    for (int second = 0; second < REBUILD_SECONDS; second++) {
      assertThrows(ChainUnavailableException.class, () -> submitter.submit(DELIVERY));
      var _ = submitter.hasRecovered();
      rig.pass(1, this::tick);
    }
    assertEquals(1, part.rebuilds());
  }

  @Test
  void deliveriesByOtherReplicasDoNotHideFailingSubmissions() {
    assertTrue(
        isRebuilt(() -> {
          delivered = rig.nowMillis() / 10_000;
          return refuse();
        }));
  }

  @Test
  void endlessDeferralsAreAStall() {
    assertTrue(isRebuilt(() -> new Submission.NotYet("later")));
  }

  @Test
  void aPauseAndAnEmptyAccountAreNoStall() {
    assertFalse(isRebuilt(() -> new Submission.Refused("Paused")));
    assertFalse(isRebuilt(() -> new Submission.CannotPay("empty")));
  }

  @Test
  void aFeeBoundIsNoStall() {
    isAtFeeBound = true;
    assertFalse(isRebuilt(() -> SENT));
    assertFalse(isRebuilt(WatchedSubmitterTest::refuse));
  }

  @Test
  void aFaultOfTheChainIsNoStall() {
    isChainAtFault = true;
    assertFalse(isRebuilt(WatchedSubmitterTest::refuse));
  }

  @Test
  void deliveriesByOtherReplicasAreProgress() {
    assertFalse(
        isRebuilt(() -> {
          delivered = rig.nowMillis() / 10_000;
          return new Submission.AlreadyDelivered();
        }));
  }
}
