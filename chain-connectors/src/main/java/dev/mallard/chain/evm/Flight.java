package dev.mallard.chain.evm;

import dev.mallard.chain.Submission;
import dev.mallard.stake.Hash32;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A delivery on its way into the chain, under one hash or, with raised fees or other nonces,
 * several.
 */
final class Flight {
  /** Hashes that are kept of one delivery: the newest, and the one that a pool took last. */
  static final int TRANSACTIONS_MAX = 60;

  private final Parcel parcel;
  private final Set<Hash32> hashes = new LinkedHashSet<>();
  private Submission.Sent current;
  private SenderAccount.Signed signed;
  private long missedAtBlock = Long.MAX_VALUE;
  private Instant missedAt = Instant.MAX;
  private boolean isTooLarge;

  /** One that a pool took. */
  Flight(Parcel parcel, SenderAccount.Signed signed) {
    this.parcel = parcel;
    this.current = new Submission.Sent(signed.hash(), signed.nonce());
    this.signed = signed;
    hashes.add(signed.hash());
  }

  /** It is about to be sent again, and may arrive whatever is answered. */
  void onOffered(SenderAccount.Signed signed) {
    hashes.add(signed.hash());
    if (hashes.size() > TRANSACTIONS_MAX) {
      // The first one stays too: callers that have not checked since know the flight by it.
      hashes.stream()
          .skip(1)
          .filter(hash -> !hash.equals(current.transaction()))
          .findFirst()
          .ifPresent(hashes::remove);
    }
  }

  /** A pool took it. */
  void onAccepted(SenderAccount.Signed signed) {
    current = new Submission.Sent(signed.hash(), signed.nonce());
    this.signed = signed;
  }

  /** Its nonce is used, and no block is known to hold it: for how many blocks by now. */
  long onMissed(long block) {
    missedAtBlock = Math.min(missedAtBlock, block);
    return block - missedAtBlock;
  }

  /** The same in time. */
  Duration onMissed(Instant now) {
    missedAt = now.isBefore(missedAt) ? now : missedAt;
    return Duration.between(missedAt, now);
  }

  /** A limit has fallen, or the price has risen, so that no pool takes it again. */
  void onTooLarge() {
    isTooLarge = true;
  }

  boolean isTooLarge() {
    return isTooLarge;
  }

  boolean carries(Hash32 transaction) {
    return hashes.contains(transaction);
  }

  Parcel parcel() {
    return parcel;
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

  /** The version that a pool took last. */
  SenderAccount.Signed signed() {
    return signed;
  }

  long nonce() {
    return current.nonce();
  }
}
