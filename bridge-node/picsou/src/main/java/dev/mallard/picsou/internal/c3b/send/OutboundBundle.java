package dev.mallard.picsou.internal.c3b.send;

import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTally;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of a bundle in flight: the destination replicas that hold it, those that report it
 * missing, and its current resend round.
 */
public final class OutboundBundle {
  private final CertifiedBundle bundle;
  private final Quorum quorum;
  private final StakeTally holders;
  private final long certifiedAt;
  private SendPair pair;
  private long openedAt;
  private long resendableAt = Long.MAX_VALUE;
  private int round;
  private boolean isQuacked;
  private @Nullable StakeTally complaints;
  private @Nullable List<SendPair> pairs;
  private @Nullable ResendTurn turn;
  private boolean wasLost;
  private boolean isOvertaken;
  private int polledInRound = -1;

  /**
   * Creates the state of a bundle that is entering the send window.
   *
   * @param quorum the destination's stake thresholds
   * @param firstPair the sender and receiver of the first transmission
   * @param now the time ({@code StepClock.active}) at which the bundle enters the window, which
   *     starts its first round
   */
  public OutboundBundle(CertifiedBundle bundle, Quorum quorum, SendPair firstPair, long now) {
    this.bundle = bundle;
    this.pair = firstPair;
    this.quorum = quorum;
    this.holders = quorum.newTally();
    this.certifiedAt = now;
    this.openedAt = now;
  }

  public CertifiedBundle bundle() {
    return bundle;
  }

  public long sequence() {
    return bundle.sequence();
  }

  /**
   * Returns the payload size in bytes, as counted against the limit on bytes in flight ([SEND-2]).
   */
  public int sizeBytes() {
    return bundle.body().sizeBytes();
  }

  /**
   * Returns the time ({@code StepClock.active}) at which the certified bundle entered the send
   * window.
   */
  public long certifiedAt() {
    return certifiedAt;
  }

  /**
   * Returns the time ({@code StepClock.active}) at which the bundle's current transmission attempt
   * began.
   */
  public long openedAt() {
    return openedAt;
  }

  /** Returns whether the bundle is beyond the {@link ResendWindow}, and so cannot count as lost. */
  public boolean isPresumedQueued() {
    return resendableAt == Long.MAX_VALUE;
  }

  /** Records that the bundle has entered the {@link ResendWindow}. */
  public void allowResends(long now) {
    resendableAt = now;
  }

  /** Returns when the bundle entered the {@link ResendWindow}, or {@code Long.MAX_VALUE}. */
  public long resendableAt() {
    return resendableAt;
  }

  /** Returns how long the bundle was presumed queued. Valid once that presumption has ended. */
  public long queuedMillis() {
    return resendableAt - certifiedAt;
  }

  /** Records that, in a backlog, a much younger bundle has arrived before the latest attempt. */
  public void onOvertaken() {
    isOvertaken = true;
  }

  /** Returns whether {@link #onOvertaken} was called in the current round. */
  public boolean isOvertaken() {
    return isOvertaken;
  }

  /** Returns the current resend round, or 0 for the first transmission. */
  public int round() {
    return round;
  }

  /** Returns the destination replicas that have acknowledged the bundle. */
  public StakeTally holders() {
    return holders;
  }

  /**
   * Records that a replica holds the bundle, and withdraws any report by that replica that it is
   * missing.
   *
   * @return whether the replica was not yet known to hold the bundle
   */
  public boolean onHolder(int replica) {
    if (complaints != null) {
      complaints.remove(replica);
    }
    return holders.add(replica);
  }

  /**
   * Returns whether the bundle has been marked as quacked, so that a correct replica is known to
   * hold it ([QUACK-1]).
   */
  public boolean isQuacked() {
    return isQuacked;
  }

  /** Returns whether the quack rests on the ack of just one of several destination replicas. */
  boolean isQuackedWithoutBroadcast() {
    return isQuacked && holders.size() == 1 && quorum.table().size() > 1;
  }

  /**
   * Marks the bundle as quacked if its holders have reached the quack threshold, and returns
   * whether this call did so ([QUACK-1]).
   */
  public boolean tryMarkQuacked() {
    if (isQuacked || !holders.reaches(quorum.quack())) {
      return false;
    }
    isQuacked = true;
    return true;
  }

  /**
   * Records a replica's complaint that the bundle is missing. Each replica counts at most once per
   * round.
   *
   * @return whether enough stake has complained for the bundle to count as lost ([LOSS-1])
   */
  public boolean onComplaint(int replica) {
    if (complaints == null) {
      complaints = quorum.newTally();
    }
    complaints.add(replica);
    return complaints.reaches(quorum.complaint());
  }

  /**
   * Starts the next resend round with the next sender-receiver pair, and clears the reports that
   * the bundle is missing ([LOSS-2]).
   *
   * @param allPairs the bundle's pairs in resend order; after the last pair the order starts over
   * @return the pair of the new round
   */
  public SendPair openRound(List<SendPair> allPairs, long now) {
    pairs = allPairs;
    openRound(allPairs.get((round + 1) % allPairs.size()), now);
    return pair;
  }

  /**
   * Starts the next resend round with the given sender and receiver, and clears the destination
   * replicas' reports that the bundle is missing ([LOSS-3]).
   */
  public void openRound(SendPair next, long now) {
    round++;
    isOvertaken = false;
    openedAt = now;
    complaints = null;
    pair = next;
  }

  /** Marks the bundle as lost, and returns whether this is its first loss. */
  public boolean onLost() {
    boolean isFirst = !wasLost;
    wasLost = true;
    return isFirst;
  }

  /**
   * Returns the schedule of the times at which this replica may resend the bundle. The first call
   * creates it with {@code factory} ([LOSS-3]).
   */
  public ResendTurn turn(Supplier<ResendTurn> factory) {
    if (turn == null) {
      turn = factory.get();
    }
    return turn;
  }

  /**
   * Records that this replica needs to request acks for the bundle, and returns whether this is the
   * first such call since the bundle's current transmission attempt began.
   */
  public boolean onPolled() {
    boolean isFirst = polledInRound < round;
    polledInRound = round;
    return isFirst;
  }

  /**
   * Assigns the first transmission to a substitute pair, because a replica of the scheduled pair is
   * offline ([DLV-5]).
   */
  public void onSubstituted(SendPair other) {
    pair = other;
  }

  /** Returns the sender and receiver of the bundle's current transmission attempt. */
  public SendPair pair() {
    return pair;
  }

  /**
   * Returns the sender-receiver pairs, in resend order, that were last passed to {@link
   * #openRound(List, long)}, or null if that method has not been called.
   */
  public @Nullable List<SendPair> pairs() {
    return pairs;
  }
}
