package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.receive.BroadcastBudget;
import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how destination replica 0 of four verifies, persists and broadcasts the bundles that it
 * receives.
 */
final class ReceiveTest {
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);
  private static final ReplicaId REMOTE = SOURCE.replica(2);
  private static final ReplicaId PEER = DESTINATION.replica(3);
  private static final int WINDOW = 8;

  private static ReceiverHarness harness(long executed, List<Long> held) {
    C3bParameters parameters =
        new C3bParameters(WINDOW, 4_000, WINDOW, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 4);
    return new ReceiverHarness(parameters, SOURCE, DESTINATION, executed, held);
  }

  private static ReceiverHarness harness() {
    return harness(0, List.of());
  }

  private static List<PeerFault> faults(ReceiverHarness harness) {
    return harness.take(Effect.PeerFaulted.class).stream().map(Effect.PeerFaulted::fault).toList();
  }

  private static OfferedBundle with(OfferedBundle bundle, StreamId stream, Epoch epoch) {
    BundleHeader h = bundle.header();
    BundleHeader changed =
        new BundleHeader(
            stream,
            h.sequence(),
            epoch,
            h.blockNumber(),
            h.blockHash(),
            h.firstIndex(),
            h.lastIndex(),
            h.accBefore(),
            h.accAfter());
    return new OfferedBundle(changed, bundle.body(), bundle.proof());
  }

  @Test
  @Tag("RECV-1")
  void cheapChecksComeInOrderBeforeAnySignature() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 3);
    harness.clearEffects();
    OfferedBundle far = FakeStream.offered(harness.stream.get(3 + WINDOW + 1));
    harness.step(new Input.BundleOffered(REMOTE, with(far, FakeStream.ID.reverse(), new Epoch(9))));
    harness.step(new Input.BundleOffered(REMOTE, far));
    harness.step(new Input.BundleOffered(REMOTE, harness.stream.withForgedHeader(4)));
    assertEquals(
        List.of(PeerFault.UNKNOWN_STREAM, PeerFault.OUTSIDE_WINDOW, PeerFault.BROKEN_CONTINUITY),
        faults(harness));
    harness.offer(PEER, 2);
    assertEquals(List.of(), harness.take(Effect.VerifyBundle.class), "held already");
    harness.offer(REMOTE, 3 + WINDOW);
    assertEquals(1, harness.take(Effect.VerifyBundle.class).size());
  }

  /**
   * A validator set must not certify bundles after its epoch has ended, because its keys may be
   * compromised by then. In contrast, a bundle from an epoch that this replica does not know yet is
   * dropped without blaming the sender.
   */
  @Test
  @Tag("RECV-1")
  @Tag("EPOCH-1")
  void formerValidatorsCertifyNothingBeyondTheirEpoch() {
    ReceiverHarness harness = harness();
    OfferedBundle third = FakeStream.offered(harness.stream.get(3));
    OfferedBundle ahead = with(third, FakeStream.ID, Epoch.FIRST.next());
    harness.step(new Input.BundleOffered(REMOTE, ahead));
    assertEquals(List.of(), faults(harness));
    var _ = harness.sources.add(new EpochStart(Tables.next(SOURCE, 2, 3, 4, 5), 3));
    harness.step(new Input.TablesChanged());
    harness.step(new Input.BundleOffered(REMOTE, third));
    assertEquals(List.of(PeerFault.UNKNOWN_EPOCH), faults(harness));
    assertEquals(List.of(), harness.take(Effect.VerifyBundle.class));
    harness.step(new Input.BundleOffered(REMOTE, ahead));
    harness.offer(REMOTE, 2);
    assertEquals(2, harness.take(Effect.VerifyBundle.class).size());
  }

  @Test
  @Tag("RECV-1")
  void continuityIsAlsoCheckedAgainstBundlesBeyondAGap() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 5, 5);
    harness.step(new Input.BundleOffered(PEER, harness.stream.withForgedHeader(4)));
    harness.step(new Input.BundleOffered(PEER, harness.stream.withForgedHeader(6)));
    assertEquals(
        List.of(PeerFault.BROKEN_CONTINUITY, PeerFault.BROKEN_CONTINUITY), faults(harness));
  }

  @Test
  @Tag("RECV-1")
  void aLaggingReplicaDoesNotBlamePeersThatAreAhead() {
    ReceiverHarness harness = harness();
    harness.offer(PEER, 100);
    harness.announce(2, 101, 95);
    harness.offer(REMOTE, 100);
    assertEquals(List.of(), faults(harness));
    assertEquals(List.of(), harness.take(Effect.VerifyBundle.class));
  }

  @Test
  @Tag("RECV-1")
  void anInvalidCopyDoesNotSuppressALaterValidCopy() {
    ReceiverHarness harness = harness();
    OfferedBundle bad = harness.stream.withForgedBody(1);
    harness.step(new Input.BundleOffered(PEER, bad));
    harness.offer(REMOTE, 1);
    harness.offer(REMOTE, 1);
    assertEquals(1, harness.take(Effect.VerifyBundle.class).size(), "the other copy waits");
    harness.step(new Input.BundleRefused(PEER, bad, Optional.of(PeerFault.BAD_CERTIFICATE)));
    assertEquals(List.of(PeerFault.BAD_CERTIFICATE), faults(harness));
    assertEquals(
        List.of(new Effect.VerifyBundle(REMOTE, FakeStream.offered(harness.stream.get(1)))),
        harness.take(Effect.VerifyBundle.class));
    harness.step(new Input.BundleVerified(REMOTE, harness.stream.get(1)));
    assertEquals(1, harness.take(Effect.JournalBundle.class).size());
  }

  @Test
  @Tag("RECV-1")
  void peersThatSentAnInvalidCopyCannotCrowdOutOthers() {
    ReceiverHarness harness = harness();
    OfferedBundle bad = harness.stream.withForgedBody(1);
    List<ReplicaId> byzantinePeers =
        List.of(DESTINATION.replica(1), DESTINATION.replica(2), PEER, SOURCE.replica(0));
    for (ReplicaId byzantine : byzantinePeers) {
      harness.step(new Input.BundleOffered(byzantine, bad));
      harness.step(new Input.BundleRefused(byzantine, bad, Optional.of(PeerFault.BAD_CERTIFICATE)));
    }
    byzantinePeers.forEach(faulty -> harness.step(new Input.BundleOffered(faulty, bad)));
    harness.offer(REMOTE, 1);
    harness.clearEffects();
    harness.step(
        new Input.BundleRefused(
            byzantinePeers.getFirst(), bad, Optional.of(PeerFault.BAD_CERTIFICATE)));
    assertEquals(REMOTE, harness.take(Effect.VerifyBundle.class).getFirst().from());
  }

  @Test
  @Tag("G-4")
  void unverifiedBytesAreBounded() {
    ReceiverHarness harness = harness();
    for (long k = 1; k <= WINDOW; k++) {
      for (int peer = 0; peer < 4; peer++) {
        OfferedBundle small = FakeStream.offered(harness.stream.get(k));
        harness.step(
            new Input.BundleOffered(
                SOURCE.replica(peer),
                new OfferedBundle(small.header(), FakeStream.body(1_500, peer), small.proof())));
      }
    }
    assertEquals(
        2, harness.take(Effect.VerifyBundle.class).size(), "five copies of 1500 bytes fit in 8000");
    assertEquals(2, harness.receiver.status().pending());
    assertEquals(7_500, harness.receiver.unverifiedBytes());
  }

  @Test
  @Tag("RECV-2")
  void onlyBundlesFromTheSourceAreBroadcastAndOnlyWhenDurable() {
    ReceiverHarness harness = harness();
    harness.offer(REMOTE, 1);
    harness.step(new Input.BundleVerified(REMOTE, harness.stream.get(1)));
    assertEquals(List.of(), harness.take(Effect.BroadcastBundle.class));
    harness.step(new Input.BundlesJournaled(List.of(harness.stream.get(1))));
    assertEquals(
        List.of(new Effect.BroadcastBundle(harness.stream.get(1))),
        harness.take(Effect.BroadcastBundle.class));
    harness.deliver(PEER, 2, 3);
    assertEquals(List.of(), harness.take(Effect.BroadcastBundle.class));
  }

  @Test
  @Tag("RECV-2")
  void aResendOfAHeldBundleIsVerifiedAndBroadcast() {
    ReceiverHarness harness = harness();
    harness.deliver(PEER, 1, 1);
    harness.clearEffects();
    harness.offer(REMOTE, 1);
    assertEquals(1, harness.take(Effect.VerifyBundle.class).size());
    harness.step(new Input.BundleVerified(REMOTE, harness.stream.get(1)));
    assertEquals(1, harness.take(Effect.BroadcastBundle.class).size());
    assertEquals(List.of(), harness.take(Effect.JournalBundle.class));
    harness.offer(REMOTE, 1);
    assertEquals(List.of(), harness.take(Effect.VerifyBundle.class), "not broadcast again at once");
    harness.advance(1_000);
    harness.announce(0, 1, 1);
    harness.announce(1, 1, 1);
    harness.offer(REMOTE, 1);
    assertEquals(
        List.of(), harness.take(Effect.VerifyBundle.class), "not broadcast again once quacked");
  }

  /**
   * Without a limit, a Byzantine sender that sent every bundle to every receiver would make each
   * receiver broadcast every bundle.
   */
  @Test
  @Tag("RECV-2")
  void offScheduleBroadcastsAreLimitedPerSender() {
    ReceiverHarness harness = harness();
    for (long k = 1; k <= 300; k++) {
      harness.deliver(REMOTE, k, k);
      harness.execute(k);
    }
    int broadcasts = harness.take(Effect.BroadcastBundle.class).size();
    int inTurn = 300 / DESTINATION.size();
    assertTrue(
        broadcasts > inTurn + BroadcastBudget.OFF_SCHEDULE_MAX / 2,
        () -> broadcasts + ": resends need some");
    assertTrue(
        broadcasts < 2 * inTurn + BroadcastBudget.OFF_SCHEDULE_MAX, () -> broadcasts + " of 300");
  }

  /** The harness runs replica 0, which substitutes for replica 3 but not for replica 1. */
  @ParameterizedTest
  @CsvSource({"3, true", "1, false"})
  @Tag("RECV-2")
  @Tag("DLV-5")
  void onlyASubstituteBroadcastsAllBundlesOfAReplicaThatIsDown(int down, boolean isSubstitute) {
    ReceiverHarness harness = harness();
    Schedule schedule = new TransmissionSchedule(SOURCE, DESTINATION, 4);
    harness.step(new Input.PeersChanged(Set.of(DESTINATION.replica(down))));
    for (long k = 1; k <= 400; k++) {
      harness.deliver(schedule.firstPair(k).receiver() == down ? REMOTE : PEER, k, k);
      harness.execute(k);
    }

    assertEquals(
        isSubstitute ? 100 : BroadcastBudget.OFF_SCHEDULE_MAX,
        harness.take(Effect.BroadcastBundle.class).size());
  }

  /** A copy from a local peer must not be relayed to the other local peers. */
  @Test
  @Tag("RECV-2")
  void aLocalCopyOfAHeldBundleIsNotRelayed() {
    ReceiverHarness harness = harness();
    harness.deliver(PEER, 1, 1);
    harness.clearEffects();
    harness.offer(DESTINATION.replica(2), 1);
    assertEquals(List.of(), harness.take(Effect.VerifyBundle.class));
  }

  @Test
  @Tag("RECV-3")
  @Tag("G-3")
  void nothingIsAcknowledgedBeforeItIsDurable() {
    ReceiverHarness harness = harness();
    harness.advance(1_000);
    harness.clearEffects();
    harness.announce(0, 3, 0);
    for (long k = 1; k <= 3; k++) {
      harness.offer(REMOTE, k);
      harness.step(new Input.BundleVerified(REMOTE, harness.stream.get(k)));
    }
    harness.advance(2_000);
    List<Effect.SendAck> early = harness.take(Effect.SendAck.class);
    assertTrue(early.stream().allMatch(a -> a.cumulative() == 0 && !a.phi().isHeld(1)));
    assertEquals(List.of(), harness.take(Effect.HeldAdvanced.class));
    harness.step(new Input.BundlesJournaled(List.of(harness.stream.get(1), harness.stream.get(3))));
    assertEquals(List.of(new Effect.HeldAdvanced(1)), harness.take(Effect.HeldAdvanced.class));
    harness.advance(100);
    Effect.SendAck ack = harness.take(Effect.SendAck.class).getFirst();
    assertEquals(1, ack.cumulative());
    assertTrue(ack.phi().isHeld(1) && !ack.phi().isHeld(0), () -> ack.phi().toString());
    harness.step(new Input.BundlesJournaled(List.of(harness.stream.get(2))));
    assertEquals(3, harness.receiver.held());
  }

  @Test
  @Tag("GC-3")
  @Tag("GC-1")
  void executedBundlesNeedNotBeHeld() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 2);
    harness.deliver(REMOTE, 6, 6);
    harness.offer(REMOTE, 4);
    harness.clearEffects();
    harness.execute(5);
    assertEquals(
        List.of(new Effect.InboundExecuted(5)), harness.take(Effect.InboundExecuted.class));
    assertEquals(List.of(new Effect.HeldAdvanced(6)), harness.take(Effect.HeldAdvanced.class));
    assertEquals(5, harness.receiver.executed());
    harness.step(new Input.BundleVerified(REMOTE, harness.stream.get(4)));
    assertEquals(
        List.of(), harness.take(Effect.JournalBundle.class), "the bundle is already executed");
    harness.step(new Input.BundleOffered(REMOTE, harness.stream.withForgedHeader(7)));
    assertEquals(List.of(PeerFault.BROKEN_CONTINUITY), faults(harness));
  }

  @Test
  @Tag("GC-3")
  void afterSkippingExecutedBundlesTheInboxCountChecksContinuity() {
    ReceiverHarness harness = harness();
    harness.execute(5);
    harness.step(new Input.BundleOffered(REMOTE, harness.stream.withForgedHeader(6)));
    assertEquals(List.of(PeerFault.BROKEN_CONTINUITY), faults(harness));
    harness.offer(REMOTE, 6);
    assertEquals(1, harness.take(Effect.VerifyBundle.class).size());
  }

  @Test
  @Tag("CATCH-1")
  @Tag("G-3")
  void aRestartedReceiverAcksItsStoredBundlesToAllSenders() {
    ReceiverHarness harness = harness(10, List.of(11L, 12L, 14L));
    assertEquals(12, harness.receiver.held());
    harness.advance(1_000);
    assertEquals(List.of(new Effect.HeldAdvanced(12)), harness.take(Effect.HeldAdvanced.class));
    List<Effect.SendAck> acks = harness.take(Effect.SendAck.class);
    assertEquals(
        SOURCE.replicas(),
        acks.stream().map(Effect.SendAck::receiver).distinct().sorted().toList());
    assertTrue(acks.stream().allMatch(a -> a.cumulative() == 12 && a.phi().isHeld(1)));
    harness.offer(PEER, 13);
    assertEquals(1, harness.take(Effect.VerifyBundle.class).size());
  }

  @Test
  @Tag("AVM-3")
  void bundlesThatTheInboxHasAcceptedAreTakenBeyondTheUsualLimit() {
    ReceiverHarness harness = harness();
    long limit = harness.parameters.heldAheadBundles();
    for (long k = 1; k <= limit; k += WINDOW) {
      harness.deliver(REMOTE, k, k + WINDOW - 1);
    }
    harness.step(new Input.InboxAccepted(limit + 2));
    harness.deliver(REMOTE, limit + 1, limit + 3);
    assertEquals(limit + 2, harness.receiver.held());
  }

  @Test
  @Tag("G-4")
  void aHaltedLocalChainStopsTheStreamWithoutASingleComplaint() {
    ReceiverHarness harness = harness();
    long limit = harness.parameters.heldAheadBundles();
    for (long k = 1; k <= limit; k += WINDOW) {
      harness.deliver(REMOTE, k, k + WINDOW - 1);
    }
    harness.advance(2_000);
    harness.clearEffects();
    harness.announce(2, limit + 5, limit);
    harness.offer(REMOTE, limit + 1);
    harness.advance(20_000);
    assertEquals(List.of(), harness.take(Effect.VerifyBundle.class));
    assertEquals(List.of(), faults(harness));
    assertTrue(
        harness.take(Effect.SendAck.class).stream()
            .allMatch(a -> a.cumulative() == limit && a.phi().length() == 0));
    harness.execute(10);
    harness.offer(REMOTE, limit + 1);
    assertEquals(1, harness.take(Effect.VerifyBundle.class).size());
  }
}
