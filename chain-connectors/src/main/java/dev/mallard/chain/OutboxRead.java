package dev.mallard.chain;

import java.util.List;

/** What one reading of the Outbox gave ([OUT-2]). Only {@link Progress} moves the cursor. */
public sealed interface OutboxRead {
  /**
   * Blocks whose entries extend the accumulator of the cursor exactly.
   *
   * @param blocks those with entries, in order
   * @param next the cursor behind them: its block may lie beyond the last of {@code blocks}, or
   *     just before it if more of that one is to come ({@link #isLastOpen})
   * @param passedBundles 0, unless the chain has dropped entries before {@code next}, which the
   *     destination has executed: then there are no blocks, and this is the number of the last
   *     bundle that they made
   */
  record Progress(List<BlockEntries> blocks, OutboxCursor next, long passedBundles)
      implements OutboxRead {
    public Progress {
      blocks = List.copyOf(blocks);
    }

    /** With nothing passed over. */
    public Progress(List<BlockEntries> blocks, OutboxCursor next) {
      this(blocks, next, 0);
    }

    /** Whether the last block may hold more entries; the next reading tells. */
    public boolean isLastOpen() {
      return !blocks.isEmpty() && next.block().number() < blocks.getLast().block().ref().number();
    }
  }

  /** The answers of the RPC do not fit together (dropped logs, stale head): read again later. */
  record Suspect(String reason) implements OutboxRead {}

  /** A block that was finalized is no longer on the chain: the stream halts, nothing is signed. */
  record FinalityBroken(BlockRef expected, BlockRef found) implements OutboxRead {}
}
