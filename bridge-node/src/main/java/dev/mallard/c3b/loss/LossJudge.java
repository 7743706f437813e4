package dev.mallard.c3b.loss;

import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.StepClock;
import dev.mallard.c3b.schedule.Schedule;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.c3b.send.OutboundBundle;
import dev.mallard.c3b.send.OutboundWindow;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Judges which bundles are lost ([LOSS-1]). The witnesses are the replicas of the destination: an
 * ack says what its sender holds, what it misses, and what came to it last.
 *
 * <p>A single late ack proves little: it may have waited in a queue. So a complaint takes two acks,
 * apart in time: one that arrived when the bundle was overdue already, and a later one that still
 * shows it missing. When a bundle is overdue follows from how long others took, by witness ({@link
 * LossTimer}) and by pair of replicas ({@link SlowPairs}).
 */
public final class LossJudge {
  /** A window that is filled beyond this part holds a backlog. */
  private static final int BACKLOG_PART = 4;

  private final StakeTable source;
  private final Schedule schedule;
  private final OutboundWindow window;
  private final StepClock clock;
  private final int delayMillisMin;
  private final int delayMillisMax;
  private final long confirmMillis;
  private final SlowPairs slowPairs;
  private final Witness[] witnesses;
  private final StakeTable destination;

  /** See {@link #timeoutMillis}; 0 after a new sample. */
  private long quorumTimeoutMillis;

  /** When the bundles from {@code first} to {@code last} were certified, quacked ones included. */
  private final long[] certifiedAt;

  private final BitSet heldUp = new BitSet();
  private long first = 1;
  private long last;

  /** The bytes in flight from which on delays are mostly those of queues. */
  private final long backlogBytes;

  private final int backlogBundles;
  private boolean hasHadBacklog;

  /** What one replica of the destination has said so far. */
  private static final class Witness {
    private final LossTimer delays;
    private final InOrderFlow flow = new InOrderFlow();
    private LastCrossing crossing = LastCrossing.NONE;

    /** When an ack of it was judged last: the earlier one of the next two. */
    private long judgedAt = StepClock.LONG_AGO;

    /** The youngest bundle that it holds was certified then. */
    private long heldCertifiedAt = StepClock.LONG_AGO;

    /** Whether its present ack has told how long a bundle took. */
    private boolean isMeasured;

    /** The last bundle that it has told this collector to measure. */
    private long sampled;

    Witness(LossTimer delays) {
      this.delays = delays;
    }

    /**
     * How long it may take in the bundle's present round. Backing off is for silence: with a
     * replica that got what was certified a time-out later, waiting longer is pointless.
     */
    private long patienceMillis(OutboundBundle bundle) {
      long base = delays.timeoutMillis();
      boolean isSilent = heldCertifiedAt < bundle.openedAt() + base;
      return isSilent ? delays.timeoutMillis(bundle.round()) : base;
    }
  }

  /**
   * A judge who knows nothing yet.
   *
   * @param window the bundles in flight
   */
  public LossJudge(
      C3bParameters parameters,
      Schedule schedule,
      OutboundWindow window,
      StepClock clock,
      StakeTable source,
      StakeTable destination) {
    int initialMillis = parameters.lossTimeoutMillisInitial();
    this.source = source;
    this.destination = destination;
    this.schedule = schedule;
    this.window = window;
    this.clock = clock;
    this.delayMillisMin = parameters.lossTimeoutMillisMin();
    this.delayMillisMax = parameters.lossTimeoutMillisMax();
    this.backlogBytes = parameters.windowBytes() / BACKLOG_PART;
    this.backlogBundles = parameters.windowBundles() / BACKLOG_PART;
    this.confirmMillis = parameters.lossConfirmMillis();
    this.slowPairs = new SlowPairs(initialMillis, delayMillisMin, delayMillisMax);
    this.certifiedAt = new long[2 * parameters.windowBundles()];
    this.witnesses =
        IntStream.range(0, destination.size())
            .mapToObj(
                j -> new Witness(new LossTimer(initialMillis, delayMillisMin, delayMillisMax)))
            .toArray(Witness[]::new);
  }

  // --- how long bundles take ---

  /** A bundle was certified now, in this life of the process. */
  public void onCertified(long sequence) {
    if (sequence != last + 1) {
      first = sequence;
    }
    last = sequence;
    first = Math.max(first, last - certifiedAt.length + 1);
    certifiedAt[slot(sequence)] = clock.active();
    heldUp.clear(slot(sequence));
    if (window.inFlight() == 1 && hasHadBacklog) {
      forgetBacklog();
    } else if (window.inFlight() > InOrderFlow.BUNDLES_MIN) {
      hasHadBacklog |= window.inFlight() > backlogBundles || window.flightBytes() > backlogBytes;
    }
  }

  /** The queues are empty again, so the delays that they caused predict nothing. */
  private void forgetBacklog() {
    hasHadBacklog = false;
    quorumTimeoutMillis = 0;
    for (Witness witness : witnesses) {
      witness.delays.forgetIfSlow();
    }
  }

  /**
   * Somebody missed it, or was seen to go down who carried it: from now on its delays may be those
   * of a resend (Karn), perhaps of one by another sender that got to know before this one.
   */
  public void onHeldUp(long sequence) {
    if (isKnown(sequence)) {
      heldUp.set(slot(sequence));
    }
  }

  /**
   * An ack begins: it names what came to its sender straight from the source, which is looked at
   * once. What the walk has come round to again may be a resend, but then the delay is only too
   * long. What others carried in the place of who is down is left out.
   */
  public void onAck(int receiver, LastCrossing crossing) {
    Witness witness = witnesses[receiver];
    witness.isMeasured = false;
    long sequence = crossing.sequence();
    if (!crossing.equals(witness.crossing) && isKnown(sequence)) {
      SendPair pair = schedule.firstPair(sequence);
      if (source.keyOf(pair.sender()).equals(crossing.sender()) && pair.receiver() == receiver) {
        slowPairs.onCrossing(pair, delayMillis(sequence), isTelling(sequence));
      }
    }
    witness.crossing = crossing;
  }

  /**
   * After {@link #onAck}, from a replica that acks to everybody, and so often enough to show a
   * flow.
   *
   * @param before what its earlier acks covered
   */
  public void onSweptAck(int receiver, long before, long cumulative) {
    if (cumulative > before
        && LongStream.rangeClosed(before + 1, cumulative).allMatch(this::isTelling)) {
      Witness witness = witnesses[receiver];
      witness.flow.onBundles(cumulative - before, clock.active(), witness.delays.timeoutMillis());
    }
  }

  /**
   * After {@link #onAck}, from a replica that acks to collectors. What it says on request comes
   * late, so only a collector measures, and only what came by the first pair. The first such bundle
   * is told to all ([ACK-3]).
   */
  public void onCollectedAck(int receiver, LastCrossing crossing, int self) {
    Witness witness = witnesses[receiver];
    witness.isMeasured = true;
    long sequence = crossing.sequence();
    if (sequence > witness.sampled && isKnown(sequence)) {
      SendPair pair = schedule.firstPair(sequence);
      if (source.keyOf(pair.sender()).equals(crossing.sender())
          && (witness.sampled == 0 || schedule.collectors(sequence).contains(self))) {
        witness.sampled = sequence;
        sample(witness, pair, delayMillis(sequence));
      }
    }
  }

  private void sample(Witness witness, SendPair pair, long delay) {
    if (!slowPairs.isExplaining(pair, delay)) {
      witness.delays.onSample(delay);
      quorumTimeoutMillis = 0;
    }
  }

  /** How long after its certification enough stake can begin to complain about a bundle. */
  public long timeoutMillis() {
    if (quorumTimeoutMillis == 0) {
      Quorum quorum = new Quorum(destination);
      StakeTally ready = quorum.newTally();
      Iterator<Integer> quickest =
          IntStream.range(0, witnesses.length)
              .boxed()
              .sorted(Comparator.comparingLong(j -> witnesses[j].delays.timeoutMillis()))
              .iterator();
      while (quickest.hasNext() && !ready.reaches(quorum.complaint())) {
        int j = quickest.next();
        ready.add(j);
        quorumTimeoutMillis = witnesses[j].delays.timeoutMillis();
      }
    }
    return quorumTimeoutMillis;
  }

  /**
   * The ack shows that its sender holds a bundle, which is news. Only the oldest such bundle is
   * measured: it has waited longest for the ack. If it was slow because of its pair, that says
   * nothing of who acknowledged it.
   */
  public void onHeld(int receiver, OutboundBundle bundle) {
    Witness witness = witnesses[receiver];
    witness.heldCertifiedAt = Math.max(witness.heldCertifiedAt, bundle.certifiedAt());
    if (!witness.isMeasured && isTelling(bundle.sequence())) {
      witness.isMeasured = true;
      sample(witness, bundle.pair(), delayMillis(bundle.sequence()));
    }
  }

  // --- what is lost ---

  /**
   * Judges what an ack shows as missing; in a stream without losses it looks at one bundle and
   * stops.
   *
   * @param cumulative everything up to it is held
   * @param phi speaks of what follows
   * @param lost takes each bundle about which enough stake complains, and opens its next round
   */
  public void onMissing(int receiver, long cumulative, PhiList phi, Consumer<OutboundBundle> lost) {
    Witness witness = witnesses[receiver];
    long now = clock.active();
    if (now - witness.judgedAt < confirmMillis) {
      return;
    }
    for (long k = Math.max(cumulative, window.quacked()) + 1; k <= cumulative + phi.length(); k++) {
      OutboundBundle bundle = window.get(k);
      if (bundle == null || bundle.certifiedAt() > now - delayMillisMin) {
        break; // certified in order: all that follow are younger
      }
      if (!bundle.holders().contains(receiver) && isOverdue(bundle, witness)) {
        onHeldUp(k);
        if (bundle.onComplaint(receiver)) {
          if (bundle.onLost()) { // in later rounds it may not have had its time
            slowPairs.onLost(bundle.pair());
          }
          lost.accept(bundle);
        }
      }
    }
    witness.judgedAt = now;
  }

  /**
   * Whether the witness had missed the bundle for too long when its last ack was judged. Slow pairs
   * are waited for from the certification on, in whatever round: liars that make theirs slow, each
   * as much as may be, would add up from round to round.
   */
  private boolean isOverdue(OutboundBundle bundle, Witness witness) {
    return witness.judgedAt >= bundle.openedAt() + witness.patienceMillis(bundle)
        && witness.judgedAt >= witness.flow.flowedAt() + witness.delays.timeoutMillis()
        && witness.judgedAt >= bundle.certifiedAt() + slowPairs.patienceMillis(bundle.pair());
  }

  // --- when bundles were certified ---

  /** Whether it is remembered, and was certified in this life. */
  private boolean isKnown(long sequence) {
    return sequence >= first && sequence <= last;
  }

  /** Whether its delay tells of the network, and not of a resend or of our own restart. */
  private boolean isTelling(long sequence) {
    return isKnown(sequence) && !heldUp.get(slot(sequence));
  }

  /** Since the certification of a known bundle. */
  private long delayMillis(long sequence) {
    return Math.min(clock.active() - certifiedAt[slot(sequence)], delayMillisMax);
  }

  private int slot(long sequence) {
    return (int) (sequence % certifiedAt.length);
  }
}
