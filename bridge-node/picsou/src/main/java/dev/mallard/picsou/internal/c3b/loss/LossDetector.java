package dev.mallard.picsou.internal.c3b.loss;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.send.OutboundBundle;
import dev.mallard.picsou.internal.c3b.send.OutboundWindow;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Detects lost bundles from the acks of the destination's replicas ([LOSS-1]).
 *
 * <p>An ack reports which bundles a replica holds, which it lacks, and which it last received
 * directly from the source. A missing bundle may merely be slow, so the detector learns from
 * earlier bundles how long delivery takes, for each receiver ({@link LossTimer}) and for each
 * sender-receiver pair ({@link SlowPairs}). Delays run from certification to ack on the local
 * clock, so no clocks are compared. Here, a bundle's certification time is the time at which it
 * entered the send window.
 *
 * <p>A single late ack proves little, because it may have waited in a queue. A complaint therefore
 * takes two acks some time apart: one that arrives when the bundle is already overdue, and a later
 * one that still shows it missing. A bundle is lost once the complaining replicas have more stake
 * than may be Byzantine in the destination. At least one of them is correct, so Byzantine replicas
 * alone cannot cause a resend.
 */
public final class LossDetector {

  private final StakeTable source;
  private final Schedule schedule;
  private final OutboundWindow window;
  private final StepClock clock;
  private final int initialMillis;
  private final int delayMillisMin;
  private final int delayMillisMax;
  private final long confirmMillis;
  private final SlowPairs slowPairs;
  private final ReceiverState[] receivers;
  private final StakeTable destination;

  /** The cached result of {@link #timeoutMillis}, or 0 if it must be recomputed. */
  private long quorumTimeoutMillis;

  /**
   * A ring buffer with the certification times of the bundles from {@code first} to {@code last},
   * including quacked ones.
   */
  private final long[] certifiedAt;

  private final BitSet excludedFromSampling = new BitSet();
  private long first = 1;
  private long last;

  private boolean hasHadBacklog;

  /** The state derived from the acks of one destination replica. */
  private static final class ReceiverState {
    private final LossTimer delays;

    private LastCrossing crossing = LastCrossing.NONE;

    /**
     * The time at which an ack from this destination replica was last checked for missing bundles.
     * The next checked ack counts as a loss report only for bundles that were already overdue at
     * this time, because a single late ack may just have waited in a queue.
     */
    private long checkedAt = StepClock.LONG_AGO;

    /**
     * The certification time of the newest bundle that this destination replica has acknowledged.
     */
    private long newestAckedCertifiedAt = StepClock.LONG_AGO;

    /**
     * Whether the delay measurement for the ack being processed is finished. It ensures that {@code
     * onHeld} measures at most one bundle per ack.
     */
    private boolean isMeasured;

    /**
     * The last bundle whose delay {@code onCollectedAck} measured for this destination replica, or
     * 0 if there is none. It prevents measuring a bundle twice.
     */
    private long sampled;

    ReceiverState(LossTimer delays) {
      this.delays = delays;
    }

    /**
     * Returns how long this destination replica may take to acknowledge the bundle's latest
     * transmission. The limit normally grows with the number of resends. It does not if the replica
     * has acknowledged a bundle that was certified at least one timeout after that transmission,
     * because the replica is then evidently reachable and keeping up.
     */
    private long waitLimitMillis(OutboundBundle bundle) {
      long base = delays.timeoutMillis();
      boolean isSilent = newestAckedCertifiedAt < bundle.openedAt() + base;
      return isSilent ? delays.timeoutMillis(bundle.round()) : base;
    }
  }

  /**
   * Creates a detector without any delay samples.
   *
   * @param window the bundles in flight
   */
  public LossDetector(
      C3bParameters parameters,
      Schedule schedule,
      OutboundWindow window,
      StepClock clock,
      StakeTable source,
      StakeTable destination) {
    this.initialMillis = parameters.lossTimeoutMillisInitial();
    this.source = source;
    this.destination = destination;
    this.schedule = schedule;
    this.window = window;
    this.clock = clock;
    this.delayMillisMin = parameters.lossTimeoutMillisMin();
    this.delayMillisMax = parameters.lossTimeoutMillisMax();
    this.confirmMillis = parameters.lossConfirmMillis();
    this.slowPairs = new SlowPairs(initialMillis, delayMillisMin, delayMillisMax);
    this.certifiedAt = new long[2 * parameters.windowBundles()];
    this.receivers =
        IntStream.range(0, destination.size())
            .mapToObj(j ->
                new ReceiverState(new LossTimer(initialMillis, delayMillisMin, delayMillisMax)))
            .toArray(ReceiverState[]::new);
  }

  // --- delay measurement ---

  /**
   * Records the current time as the certification time of a bundle that has just entered the send
   * window. Not called for the bundles that refill the window after a restart, or that were in
   * flight when a validator set changed.
   */
  public void onCertified(long sequence) {
    if (sequence != last + 1) {
      first = sequence;
    }
    last = sequence;
    first = Math.max(first, last - certifiedAt.length + 1);
    certifiedAt[slot(sequence)] = clock.active();
    excludedFromSampling.clear(slot(sequence));
    if (window.inFlight() == 1 && hasHadBacklog) {
      resetAfterBacklog();
    } else if (window.inFlight() > FlowLimits.BACKLOG_BUNDLES) {
      hasHadBacklog = true;
    }
  }

  /**
   * Resets each receiver's loss timeout that has grown beyond the initial value. Called once a
   * backlog of bundles has drained, because the delays measured during it were mostly queueing
   * time.
   */
  private void resetAfterBacklog() {
    hasHadBacklog = false;
    quorumTimeoutMillis = 0;
    for (ReceiverState state : receivers) {
      state.delays.resetIfSlow();
    }
  }

  /**
   * Excludes a bundle from delay sampling, because a replica reported it missing or its scheduled
   * sender or receiver went offline. From now on an ack for the bundle may result from a resend
   * (Karn's algorithm), possibly by another sender that detected the loss first.
   */
  public void excludeFromSampling(long sequence) {
    if (isKnown(sequence)) {
      excludedFromSampling.set(slot(sequence));
    }
  }

  /**
   * Begins processing an ack. If {@code crossing} differs from that in the receiver's previous ack,
   * and names a bundle that the receiver got as a member of the bundle's first pair, records the
   * bundle's delay for that pair. After many resends the first pair sends the bundle again, so the
   * reported arrival may be that of a resend. The delay is then only overestimated.
   */
  public void onAck(int receiver, LastCrossing crossing) {
    ReceiverState state = receivers[receiver];
    state.isMeasured = false;
    long sequence = crossing.sequence();
    if (!crossing.equals(state.crossing) && isKnown(sequence)) {
      SendPair pair = schedule.firstPair(sequence);
      if (source.keyOf(pair.sender()).equals(crossing.sender()) && pair.receiver() == receiver) {
        slowPairs.onCrossing(pair, delayMillis(sequence), isValidSample(sequence));
      }
    }
    state.crossing = crossing;
  }

  /**
   * Measures a receiver's ack delay for the bundle that {@code crossing} names, which must have
   * arrived through its first pair. Called after {@link #onAck} for a receiver that acks to
   * collectors. Only the bundle's collectors measure it, because other source replicas get acks
   * only on request, and therefore late. As an exception, every source replica measures the first
   * bundle that a receiver names, because that ack goes to all of them at once ([ACK-3]).
   */
  public void onCollectedAck(int receiver, LastCrossing crossing, int self) {
    ReceiverState state = receivers[receiver];
    state.isMeasured = true;
    long sequence = crossing.sequence();
    if (sequence > state.sampled && isKnown(sequence)) {
      SendPair pair = schedule.firstPair(sequence);
      if (source.keyOf(pair.sender()).equals(crossing.sender())
          && (state.sampled == 0 || schedule.collectors(sequence).contains(self))) {
        state.sampled = sequence;
        sample(state, pair, delayMillis(sequence));
      }
    }
  }

  private void sample(ReceiverState state, SendPair pair, long delay) {
    if (!slowPairs.isExpectedDelay(pair, delay)) {
      state.delays.onSample(delay);
      quorumTimeoutMillis = 0;
    }
  }

  /**
   * Returns how long after its certification a bundle is overdue at enough destination replicas, by
   * stake, to be declared lost. Each replica has its own timeout, and those with the shortest are
   * counted first.
   */
  public long timeoutMillis() {
    if (quorumTimeoutMillis == 0) {
      Quorum quorum = new Quorum(destination);
      StakeTally ready = quorum.newTally();
      Iterator<Integer> quickest =
          IntStream.range(0, receivers.length)
              .boxed()
              .sorted(Comparator.comparingLong(j -> receivers[j].delays.timeoutMillis()))
              .iterator();
      while (quickest.hasNext() && !ready.reaches(quorum.complaint())) {
        int j = quickest.next();
        ready.add(j);
        quorumTimeoutMillis = receivers[j].delays.timeoutMillis();
      }
    }
    return quorumTimeoutMillis;
  }

  /**
   * Records that an ack shows, for the first time, that the receiver holds a bundle. Also measures
   * the receiver's delay from certification to ack, for at most one bundle per ack: the oldest that
   * is neither overtaken nor excluded from sampling. Measures nothing for an ack that was passed to
   * {@link #onCollectedAck}. The measurement is discarded if the bundle's sender-receiver pair is
   * known to be slow enough to explain it.
   */
  public void onHeld(int receiver, OutboundBundle bundle) {
    ReceiverState state = receivers[receiver];
    state.newestAckedCertifiedAt = Math.max(state.newestAckedCertifiedAt, bundle.certifiedAt());
    if (!state.isMeasured && !bundle.isOvertaken() && isValidSample(bundle.sequence())) {
      state.isMeasured = true;
      sample(state, bundle.pair(), delayMillis(bundle.sequence()));
    }
  }

  // --- loss detection ---

  /**
   * Counts a complaint (one replica's report of a loss) for each overdue bundle that an ack shows
   * as missing. Ignores an ack that follows the receiver's last examined ack too closely to be
   * separate evidence. The scan stops at the first bundle that is younger than the minimum loss
   * timeout, which keeps it short on a stream without losses.
   *
   * @param cumulative the ack's cumulative number; the receiver holds every bundle up to it
   * @param phi the ack's phi-list, which covers the bundles after {@code cumulative}
   * @param lost called for each bundle about which enough stake complains, so that it can be resent
   */
  public void onMissing(int receiver, long cumulative, PhiList phi, Consumer<OutboundBundle> lost) {
    ReceiverState state = receivers[receiver];
    long now = clock.active();
    if (now - state.checkedAt < confirmMillis) {
      return;
    }
    for (long k = Math.max(cumulative, window.quacked()) + 1; k <= cumulative + phi.length(); k++) {
      OutboundBundle bundle = window.get(k);
      if (bundle == null || bundle.certifiedAt() > now - delayMillisMin) {
        break; // Bundles are certified in order, so all later ones are newer.
      }
      if (!bundle.holders().contains(receiver) && isOverdue(bundle, state)) {
        excludeFromSampling(k);
        if (bundle.onComplaint(receiver)) {
          if (bundle.onLost()) {
            // Only a bundle's first loss counts towards treating its pair as offline, because a
            // resend may be declared lost before a slow pair has had its full timeout.
            slowPairs.onLost(bundle.pair());
          }
          lost.accept(bundle);
        }
      }
    }
    state.checkedAt = now;
  }

  /**
   * Returns whether the bundle was already overdue when the receiver's previous ack was checked.
   * Three waits must have ended by then: the receiver's timeout since the bundle's latest
   * transmission, the time for which it was presumed to be queued ([FLOW-3]), and the timeout of a
   * slow sender-receiver pair. The last runs from the bundle's certification even for a resend;
   * otherwise Byzantine replicas that pretend to be slow could add that wait to every resend.
   */
  private boolean isOverdue(OutboundBundle bundle, ReceiverState state) {
    // Measured delays include a backlog's queues, in which an overtaken bundle no longer waits.
    long waitMillis =
        Math.min(
            state.waitLimitMillis(bundle),
            bundle.isOvertaken() ? 2L * initialMillis : delayMillisMax);
    return state.checkedAt >= bundle.openedAt() + waitMillis
        && state.checkedAt >= bundle.resendableAt()
        && state.checkedAt >= bundle.certifiedAt() + slowPairs.timeoutMillis(bundle.pair());
  }

  // --- certification times ---

  /**
   * Returns whether the bundle's certification time was recorded by this detector and is still in
   * the ring buffer.
   */
  private boolean isKnown(long sequence) {
    return sequence >= first && sequence <= last;
  }

  /**
   * Returns whether the bundle is suitable for measuring network delay: its certification time is
   * known, and {@link #excludeFromSampling} has not marked it as possibly resent.
   */
  private boolean isValidSample(long sequence) {
    return isKnown(sequence) && !excludedFromSampling.get(slot(sequence));
  }

  /**
   * Returns the time since the bundle was certified, capped at the maximum loss timeout. The bundle
   * must satisfy {@link #isKnown}.
   */
  private long delayMillis(long sequence) {
    return Math.min(clock.active() - certifiedAt[slot(sequence)], delayMillisMax);
  }

  private int slot(long sequence) {
    return (int) (sequence % certifiedAt.length);
  }
}
