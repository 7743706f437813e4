package dev.mallard.c3b.send;

import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTally;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A bundle in flight: who is known to hold it, who complains, and which resend round it is in. */
public final class OutboundBundle {
  private final CertifiedBundle bundle;
  private final Quorum quorum;
  private final StakeTally holders;
  private final long certifiedAt;
  private SendPair pair;
  private long openedAt;
  private int round;
  private boolean isQuacked;
  private @Nullable StakeTally complaints;
  private @Nullable List<SendPair> pairs;
  private @Nullable ResendTurn turn;
  private boolean wasLost;
  private int polledInRound = -1;

  /**
   * @param quorum the destination's
   * @param firstPair who sends it first, to whom
   * @param now when it came into flight, which starts its first round
   */
  public OutboundBundle(CertifiedBundle bundle, Quorum quorum, SendPair firstPair, long now) {
    this.bundle = bundle;
    this.pair = firstPair;
    this.quorum = quorum;
    this.holders = quorum.newTally();
    this.certifiedAt = now;
    this.openedAt = now;
  }

  /** What is sent. */
  public CertifiedBundle bundle() {
    return bundle;
  }

  /** Its number. */
  public long sequence() {
    return bundle.sequence();
  }

  /** Its payload in bytes, as the byte window counts it ([SEND-2]). */
  public int sizeBytes() {
    return bundle.body().sizeBytes();
  }

  /** A time of the active clock. */
  public long certifiedAt() {
    return certifiedAt;
  }

  /** When the present round began. */
  public long openedAt() {
    return openedAt;
  }

  /** 0 for the first crossing. */
  public int round() {
    return round;
  }

  /** Destination replicas that acknowledged it. */
  public StakeTally holders() {
    return holders;
  }

  /**
   * A replica is known to hold it.
   *
   * @return whether that was news
   */
  public boolean onHolder(int replica) {
    if (complaints != null) {
      complaints.remove(replica);
    }
    return holders.add(replica);
  }

  /** Whether somebody correct is known to hold it ([QUACK-1]). */
  public boolean isQuacked() {
    return isQuacked;
  }

  /** Whether it has a quack of its own now and had none before ([QUACK-1]). */
  public boolean isNewlyQuacked() {
    if (isQuacked || !holders.reaches(quorum.quack())) {
      return false;
    }
    isQuacked = true;
    return true;
  }

  /**
   * A replica complains, once a round at most.
   *
   * @return whether enough stake complains that it counts as lost ([LOSS-1])
   */
  public boolean onComplaint(int replica) {
    if (complaints == null) {
      complaints = quorum.newTally();
    }
    complaints.add(replica);
    return complaints.reaches(quorum.complaint());
  }

  /**
   * Begins the next resend round; complaints start anew ([LOSS-2]).
   *
   * @param allPairs of this bundle; after the last the walk starts over
   * @return whose turn it is
   */
  public SendPair openRound(List<SendPair> allPairs, long now) {
    pairs = allPairs;
    openRound(allPairs.get((round + 1) % allPairs.size()), now);
    return pair;
  }

  /** The same with a pair whose time has come ([LOSS-3]). */
  public void openRound(SendPair next, long now) {
    round++;
    openedAt = now;
    complaints = null;
    pair = next;
  }

  /** It counts as lost; true the first time. */
  public boolean onLost() {
    boolean isFirst = !wasLost;
    wasLost = true;
    return isFirst;
  }

  /** This sender's turn to resend it, made on first use ([LOSS-3]). */
  public ResendTurn turn(Supplier<ResendTurn> first) {
    if (turn == null) {
      turn = first.get();
    }
    return turn;
  }

  /** Acks for it are wanted; true the first time in each round. */
  public boolean onPolled() {
    boolean isFirst = polledInRound < round;
    polledInRound = round;
    return isFirst;
  }

  /** Others carry it in the first round: one of those who were to is down ([DLV-5]). */
  public void onStandIn(SendPair other) {
    pair = other;
  }

  /** Who is to carry it in the present round. */
  public SendPair pair() {
    return pair;
  }

  /** Its retransmission pairs, once a round was opened. */
  public @Nullable List<SendPair> pairs() {
    return pairs;
  }
}
