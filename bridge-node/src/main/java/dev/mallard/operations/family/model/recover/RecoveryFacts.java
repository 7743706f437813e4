package dev.mallard.operations.family.model.recover;

import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the chains and the watchers' evidence show about one stream's recovery from a forgery.
 *
 * @param trust the destination's trust in the source's validator set
 * @param acceptsDeliveries false once no block can accept a certificate of that set any longer
 * @param payouts the forged payouts on the destination
 */
public record RecoveryFacts(
    RecoverySide source,
    RecoverySide destination,
    Contracts contracts,
    History history,
    SetTrust trust,
    boolean acceptsDeliveries,
    RecoverySide.Forged payouts,
    Validators validators,
    Reverse reverse) {

  /**
   * The properties of the contracts that affect a recovery. Unless noted, they are those of the
   * destination's contracts.
   *
   * @param hasTokens whether tokens can have crossed the connection
   * @param canRewind whether the Inbox can be set back to its last genuine delivery; false for
   *     version 1, which also has no waiting period before a validator set is replaced
   * @param paysAfterExpiry whether stored forgeries stay payable once the forging validator set has
   *     expired
   * @param hasTinyLimits whether every token has the smallest rate limit, so that every payout
   *     waits; read only where stored forgeries are payable
   */
  public record Contracts(
      String version,
      boolean hasTokens,
      boolean canRewind,
      boolean paysAfterExpiry,
      boolean hasTinyLimits) {}

  /**
   * The Inbox's entries, compared with those of the source's Outbox.
   *
   * @param sentAtBlock the source's newest block that was read
   * @param anchor the last genuine delivery, if the Inbox has diverged
   * @param forgedSet the epoch of the Inbox's validator set, if the source never had that set
   */
  public record History(
      long sent,
      long sentAtBlock,
      long accepted,
      long sequence,
      Optional<Anchor> anchor,
      List<ForgedEntry> forgedEntries,
      OptionalLong forgedSet,
      List<StandingProof> proofs,
      boolean isRewinding) {
    /**
     * Returns whether comparing the two chains shows a forgery that has not been undone: the Inbox
     * has a delivery or a validator set that the source never had.
     */
    public boolean hasDiverged() {
      return anchor.isPresent() || forgedSet.isPresent();
    }

    /**
     * Returns whether the two chains, or a watcher's recorded evidence, show a forgery that has not
     * been undone.
     */
    public boolean isForged() {
      return hasDiverged() || !proofs.isEmpty();
    }

    /**
     * Returns whether the only known forgery is a false bundle number on genuine entries, which
     * causes no payout.
     */
    public boolean hasOnlyFalseNumber() {
      return anchor.isPresent()
          && forgedEntries.isEmpty()
          && forgedSet.isEmpty()
          && proofs.isEmpty();
    }
  }

  /**
   * The entry count and the bundle number of the last genuine delivery, to which the recovery sets
   * the Inbox back.
   */
  public record Anchor(long count, long sequence) {}

  /** An entry of the Inbox that the source did not send, and its delivery's transaction. */
  public record ForgedEntry(long index, String transaction) {}

  /**
   * What is known about the source's validators, some of which have signed false certificates.
   *
   * @param slashable the signers of false certificates who still have a bond
   * @param firstUnbonding when the first of those bonds can no longer be slashed
   * @param isEvidenceUnusable whether there are false certificates that the source cannot verify
   * @param areFaulty whether the signers of false certificates hold a third or more of the stake in
   *     the source's current validator set
   * @param isExpired whether the trusting period of the source's current set has ended
   * @param areSignersOut whether the signers of every forgery that a watcher has proved are known,
   *     and hold less than a third of the set that the Inbox trusts
   */
  public record Validators(
      List<BridgeAddress> slashable,
      Optional<Instant> firstUnbonding,
      boolean isEvidenceUnusable,
      boolean areFaulty,
      boolean isExpired,
      boolean areSignersOut) {}

  /**
   * The stream from the destination to the source. It carries the destination's validator sets, and
   * the refunds of forged transfers that have failed.
   *
   * @param trustedUntil when the source stops trusting the destination's set; empty if it has
   * @param update the index of the last entry to deliver so that the newest set arrives, if one
   *     waits
   * @param refundsInFlight the indices of the refunds that the source has not received, ascending
   * @param refunds the refunds that wait on the source
   * @param keptRefunds the refunds that have failed on the source, largest first
   * @param hasOwnRefunds whether a forgery of the reverse stream has caused refunds, for which the
   *     destination must stay paused
   */
  public record Reverse(
      Optional<Instant> trustedUntil,
      OptionalLong update,
      List<Long> refundsInFlight,
      RecoverySide.Forged refunds,
      List<KeptRefund> keptRefunds,
      boolean hasOwnRefunds) {}

  /** Returns the source or the destination, whichever a step is taken on. */
  public RecoverySide sideOf(RecoveryStep step) {
    return step.chain().equals(source.chain()) ? source : destination;
  }
}
