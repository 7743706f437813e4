package dev.mallard.operations.family.model.stream;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The past deliveries of one incoming stream, on a chain whose transactions hold their entries. A
 * read of pruned history fails with {@code FailureKind.HISTORY_LOST}.
 */
public interface DeliveryLog {
  /**
   * A delivery as the Inbox logged it.
   *
   * @param sequence the number of its last bundle
   * @param acc the Inbox's accumulator after entry {@code last}
   * @param position the transaction's index in its block
   * @param transaction its hash, on a chain where the position may be wrong
   */
  record Logged(
      long first,
      long last,
      long sequence,
      Hash32 acc,
      BlockRef block,
      long position,
      Optional<Hash32> transaction) {
    /** Creates a delivery whose transaction is found by its position alone. */
    public Logged(long first, long last, long sequence, Hash32 acc, BlockRef block, long position) {
      this(first, last, sequence, acc, block, position, Optional.empty());
    }
  }

  /**
   * The deliveries of a range of blocks, oldest first.
   *
   * @param settled the unverified entries that these blocks hold in other transactions than their
   *     deliveries, in any order. None precedes its delivery
   * @param previousBlock the block before the range; negative if the Inbox did not exist then
   */
  record Page(List<Logged> deliveries, List<OutboxEntry> settled, long previousBlock) {}

  /**
   * A delivery's unverified entries, and the epoch of its certificate.
   *
   * @param hashes the entry hashes, if the transaction holds them instead of {@code entries}. The
   *     entries are then in {@link Page#settled}, unless they are pending or were settled without
   *     their payload
   */
  record Contents(long epoch, List<OutboxEntry> entries, List<Hash32> hashes) {}

  /** Reads a range that ends at a block, in about one request. */
  Page endingAt(long block) throws IOException;

  /** Reads a delivery's transaction. */
  Contents contents(Logged delivery) throws IOException;
}
