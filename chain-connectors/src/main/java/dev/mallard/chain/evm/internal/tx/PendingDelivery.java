package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.Submission;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import dev.mallard.stake.Hash32;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A submitted delivery, or another contract call, that awaits inclusion in a block. Each fee bump
 * or change of nonce adds another transaction hash to it.
 */
final class PendingDelivery {
  /**
   * The maximum number of hashes kept for one delivery. Eviction removes the oldest hash, except
   * for the first one and the one that a pool accepted last.
   */
  static final int TRANSACTIONS_MAX = 60;

  /**
   * The number of refused resends after which a delivery is given up, if the cause of the refusals
   * may be temporary.
   */
  private static final int REFUSALS_MAX = 3;

  private final DeliveryCall call;
  private final Set<Hash32> hashes = new LinkedHashSet<>();
  private Submission.Sent current;
  private SenderAccount.Signed signed;
  private long receiptMissingSinceBlock = Long.MAX_VALUE;
  private Instant receiptMissingSince = Instant.MAX;
  private int refusals;

  /** Creates a pending delivery from the first transaction that a pool accepted. */
  PendingDelivery(DeliveryCall call, SenderAccount.Signed signed) {
    this.call = call;
    this.current = new Submission.Sent(signed.hash(), signed.nonce());
    this.signed = signed;
    hashes.add(signed.hash());
  }

  /**
   * Records a replacement transaction before it is sent, because it may be mined regardless of the
   * response.
   */
  void onOffered(SenderAccount.Signed signed) {
    hashes.add(signed.hash());
    if (hashes.size() > TRANSACTIONS_MAX) {
      // Evict the oldest hash, except for the first one and the one that a pool accepted last.
      // Callers may still use those two to ask for the delivery's status.
      hashes.stream()
          .skip(1)
          .filter(hash -> !hash.equals(current.transaction()))
          .findFirst()
          .ifPresent(hashes::remove);
    }
  }

  /** Records that a pool has accepted this transaction, which becomes the current version. */
  void onAccepted(SenderAccount.Signed signed) {
    current = new Submission.Sent(signed.hash(), signed.nonce());
    this.signed = signed;
    refusals = 0;
  }

  /**
   * Records that, at the given block, this delivery's nonce is used but none of its transactions
   * has a receipt. Returns the number of blocks since that was first observed.
   */
  long onReceiptMissing(long block) {
    receiptMissingSinceBlock = Math.min(receiptMissingSinceBlock, block);
    return block - receiptMissingSinceBlock;
  }

  /**
   * Records that this delivery's nonce is used but none of its transactions has a receipt. Returns
   * the time since that was first observed.
   */
  Duration onReceiptMissing(Instant now) {
    receiptMissingSince = now.isBefore(receiptMissingSince) ? now : receiptMissingSince;
    return Duration.between(receiptMissingSince, now);
  }

  /**
   * Records that the pools have refused a resend of the transaction. If they refuse its size, its
   * gas limit or a fee above the endpoint's cap, the delivery is given up at once. If the account
   * cannot pay, or the reason is unknown, it is given up after {@link #REFUSALS_MAX} refusals.
   *
   * @param isHeld whether a pool may still hold a transaction with the delivery's nonce. If so,
   *     refusals of the second kind never give the delivery up, because the next attempt could
   *     duplicate it under another nonce
   */
  void onRefused(SendVerdict verdict, BooleanSupplier isHeld) {
    refusals =
        switch (verdict) {
          case TOO_LARGE, OVER_FEE_CAP, GAS_TOO_LOW -> REFUSALS_MAX;
          case UNKNOWN, CANNOT_PAY ->
              refusals == REFUSALS_MAX - 1 && isHeld.getAsBoolean()
                  ? refusals
                  : Math.min(REFUSALS_MAX, refusals + 1);
          case ACCEPTED, NONCE_USED, OUTBID, UNDERPRICED, WRONG_TYPE -> refusals;
        };
  }

  /**
   * Returns whether a fee bump cannot help, because the chain's limits or prices have changed. The
   * caller must then simulate the call again, and choose its size and gas limit for the new rules.
   */
  boolean isGivenUp() {
    return refusals == REFUSALS_MAX;
  }

  boolean hasHash(Hash32 transaction) {
    return hashes.contains(transaction);
  }

  DeliveryCall call() {
    return call;
  }

  List<Hash32> hashes() {
    return List.copyOf(hashes);
  }

  Submission.Sent current() {
    return current;
  }

  Fees fees() {
    return signed.fees();
  }

  /** Returns the transaction that a pool accepted last. */
  SenderAccount.Signed signed() {
    return signed;
  }

  long nonce() {
    return current.nonce();
  }
}
