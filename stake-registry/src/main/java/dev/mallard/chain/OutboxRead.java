package dev.mallard.chain;

import java.util.List;

/** The result of one read of the Outbox ([OUT-2]). Only {@link Progress} moves the cursor. */
public sealed interface OutboxRead {
  /**
   * A successful read. Its entries directly follow the previous cursor, and were verified against
   * the accumulator.
   *
   * @param blocks the blocks that contain entries, in order
   * @param next the cursor after these entries. Its block is normally the last of {@code blocks} or
   *     a later block. If the last of {@code blocks} may hold more entries ({@link #isLastOpen}),
   *     the cursor's block is that block's parent
   * @param passedBundles the number of the last bundle that this read skipped, or 0 if it skipped
   *     none. A read skips bundles that the destination has executed and the source has pruned;
   *     {@code blocks} is then empty
   */
  record Progress(List<BlockEntries> blocks, OutboxCursor next, long passedBundles)
      implements OutboxRead {
    public Progress {
      blocks = List.copyOf(blocks);
    }

    /** Creates a result that skips no pruned bundles. */
    public Progress(List<BlockEntries> blocks, OutboxCursor next) {
      this(blocks, next, 0);
    }

    /** Returns whether the last block may hold more entries, which the next read then returns. */
    public boolean isLastOpen() {
      return !blocks.isEmpty() && next.block().number() < blocks.getLast().block().ref().number();
    }
  }

  /**
   * The RPC's responses are inconsistent, for example because of missing logs or a stale head. The
   * caller should retry later.
   */
  record Suspect(String reason) implements OutboxRead {}

  /**
   * A finalized block is no longer on the chain. The stream halts, and signs nothing while halted.
   */
  record FinalityBroken(BlockRef expected, BlockRef found) implements OutboxRead {}
}
