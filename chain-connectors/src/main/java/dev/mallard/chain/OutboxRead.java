package dev.mallard.chain;

import java.util.List;

/** The result of one read of the Outbox ([OUT-2]). Only {@link Progress} moves the cursor. */
public sealed interface OutboxRead {
  /**
   * A successful read, whose entries extend the cursor's accumulator exactly.
   *
   * @param blocks the blocks that contain entries, in order
   * @param next the cursor after these entries. Its block may be later than the last of {@code
   *     blocks}, or directly before it if that block has more entries to come ({@link #isLastOpen})
   * @param passedBundles normally 0. If the chain has pruned entries before {@code next} that the
   *     destination has executed, {@code blocks} is empty and this is the number of the last bundle
   *     of those entries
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

  /** A finalized block is no longer on the chain. The stream halts, and nothing more is signed. */
  record FinalityBroken(BlockRef expected, BlockRef found) implements OutboxRead {}
}
