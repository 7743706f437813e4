package dev.mallard.stake;

import java.math.BigInteger;

/**
 * Defines all stake thresholds of the protocol, each named after its use. A quorum is bound to one
 * validator set: the source's for certificates and announcements (reports that a bundle is
 * quacked), the destination's for quacks and complaints (reports that a bundle is missing).
 */
public final class Quorum {

  private static final Stake ONE = Stake.of(1);

  private final StakeTable table;
  private final Stake certificate;
  private final Stake quack;
  private final Stake oneHonest;

  public Quorum(StakeTable table) {
    FaultModel faults = table.faultModel();
    this.table = table;
    this.certificate = table.total().minus(faults.u());
    this.quack = faults.u().plus(ONE);
    this.oneHonest = faults.r().plus(ONE);
  }

  /** Returns the validator set from which the thresholds are derived. */
  public StakeTable table() {
    return table;
  }

  /**
   * Returns the minimum stake whose attestations form a certificate ([CERT-2]): Δ − u, the stake
   * that is guaranteed to be live.
   */
  public Stake certificate() {
    return certificate;
  }

  /**
   * Returns the minimum stake whose acks form a quack ([QUACK-1]): u + 1, so that at least one
   * holder of the bundle is correct and stays up.
   */
  public Stake quack() {
    return quack;
  }

  /**
   * Returns the minimum stake that must report a bundle missing before it counts as lost
   * ([LOSS-1]): r + 1, which exceeds the Byzantine stake.
   */
  public Stake complaint() {
    return oneHonest;
  }

  /**
   * Returns the minimum stake of source replicas that must report a bundle as quacked before a
   * destination replica accepts that report ([GC-2]): r + 1, which exceeds the Byzantine stake.
   */
  public Stake announcement() {
    return oneHonest;
  }

  /** Returns whether attestations with the given stake form a certificate ([CERT-2]). */
  public boolean isCertificate(Stake signers) {
    return signers.isAtLeast(certificate);
  }

  /** Returns whether acks with the given stake form a quack ([QUACK-1]). */
  public boolean isQuack(Stake holders) {
    return holders.isAtLeast(quack);
  }

  /**
   * Returns whether a bundle counts as lost once replicas with the given stake report it missing
   * ([LOSS-1]).
   */
  public boolean isComplaint(Stake complainers) {
    return complainers.isAtLeast(oneHonest);
  }

  /**
   * Returns whether the given stake suffices to accept an announcement that a bundle is quacked
   * ([GC-2]).
   */
  public boolean isAnnouncement(Stake announcers) {
    return announcers.isAtLeast(oneHonest);
  }

  /**
   * Returns whether a statement about a chain can be accepted as true when replicas of that chain
   * with the given stake agree on it. This requires a stake of r + 1, so that at least one of them
   * is honest ([QUACK-1]).
   */
  public boolean isFact(Stake witnesses) {
    return witnesses.isAtLeast(oneHonest);
  }

  /**
   * Returns the stake threshold that determines how many sender-receiver pairs are scheduled to
   * transmit a bundle ([SCHED-3]). Each pair consumes the smaller of its sender's and its
   * receiver's remaining stake. Pairs are added until the consumed stake exceeds the threshold, so
   * that at least one pair consists of two correct replicas. The threshold is the senders' u plus
   * the receivers' u, in the common units of {@link StakeScale}. It is below the scaled total
   * stake, so enough pairs always exist.
   */
  public static BigInteger resendCarried(StakeTable senders, StakeTable receivers) {
    StakeScale scale = StakeScale.between(senders, receivers);
    return scale
        .ofSender(senders.faultModel().u())
        .add(scale.ofReceiver(receivers.faultModel().u()));
  }

  /**
   * Returns whether enough sender-receiver pairs are scheduled to transmit a bundle: the stake that
   * they have consumed, {@code carried}, must exceed the {@code threshold} from {@link
   * #resendCarried} ([SCHED-3]).
   */
  public static boolean isResendCarried(BigInteger carried, BigInteger threshold) {
    return carried.compareTo(threshold) > 0;
  }

  /** Returns an empty tally over this quorum's validator set. */
  public StakeTally newTally() {
    return new StakeTally(table);
  }

  @Override
  public String toString() {
    return "Quorum[certificate "
        + certificate
        + ", quack "
        + quack
        + ", complaint "
        + oneHonest
        + " of "
        + table.total()
        + "]";
  }
}
