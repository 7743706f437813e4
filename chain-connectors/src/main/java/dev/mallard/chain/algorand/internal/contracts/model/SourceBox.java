package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * The Inbox's state of the stream from one chain. Times are in seconds.
 *
 * @param count the number of accepted entries, of which {@code pending} are not yet settled
 * @param sequence the last bundle's number, {@linkplain #cappedSequence capped}
 * @param domain the EIP-712 domain of the stream's attestations
 * @param tableEnd when the Inbox stops trusting the source's validator set
 * @param validators the size of the trusted set
 * @param stoppedRound the round at which a pause stopped the stream's clock, or 0 while it runs
 * @param pausedRounds the rounds of earlier pauses
 */
public record SourceBox(
    long count,
    long sequence,
    Hash32 acc,
    Hash32 domain,
    long epoch,
    long tableEnd,
    long validators,
    BigInteger totalStake,
    BigInteger certificateStake,
    long tableSecondsMax,
    long replacements,
    long pending,
    long pages,
    long pagesMax,
    long pausedAt,
    long pausedUntil,
    long stoppedRound,
    long pausedRounds) {
  /** The Inbox stores the hashes of this many of the newest entries. */
  public static final int RECENT_ENTRIES = 128;

  /**
   * The highest bundle number that an EVM Inbox can hold. Only a forged certificate can name such a
   * high number.
   */
  private static final long SEQUENCE_MAX = (1L << 40) - 1;

  static final AbiTuple LAYOUT =
      AbiTuple.of(
          "(uint64,uint64,byte[32],byte[32],uint64,uint64,uint64,uint96,uint96"
              + ",uint64".repeat(9)
              + ")");

  public static SourceBox decode(Bytes box) {
    AbiValues v = LAYOUT.decode(box);
    return new SourceBox(
        v.uint64(0),
        cappedSequence(v.uint64(1)),
        v.hash(2),
        v.hash(3),
        v.uint64(4),
        v.uint64(5),
        v.uint64(6),
        v.wide(7),
        v.wide(8),
        v.uint64(9),
        v.uint64(10),
        v.uint64(11),
        v.uint64(12),
        v.uint64(13),
        v.uint64(14),
        v.uint64(15),
        v.uint64(16),
        v.uint64(17));
  }

  /**
   * Caps an unsigned bundle number. A forged certificate can name any 64-bit number, which would
   * otherwise be negative or overflow when a reader counts on from it.
   */
  public static long cappedSequence(long unsigned) {
    return Long.compareUnsigned(unsigned, SEQUENCE_MAX) > 0 ? SEQUENCE_MAX : unsigned;
  }

  /**
   * Returns whether an entry is too old for the Inbox to still store its hash. A call that settles
   * it must then pass the {@linkplain Page#hashes hashes of its page} as proof.
   */
  public boolean needsPageHashes(long index) {
    return index + RECENT_ENTRIES <= count;
  }

  /**
   * Returns the stream's clock for a call in the given round: the round number minus the rounds for
   * which the stream was paused. Entries' execution deadlines use this clock.
   */
  public long clock(long round) {
    return (stoppedRound == 0 ? round : stoppedRound) - pausedRounds;
  }
}
