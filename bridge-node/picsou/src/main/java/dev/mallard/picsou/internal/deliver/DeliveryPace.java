package dev.mallard.picsou.internal.deliver;

import java.util.Arrays;

/**
 * Measures by how many blocks deliveries lag, and computes the timeout: the lag at which the next
 * replica takes over from the one that is submitting ([DLV-2]).
 *
 * <p>Deliveries lag by b blocks if the Inbox lacks a bundle that this replica already had b blocks
 * ago, and has accepted fewer than b bundles since then. When b reaches {@code blocksMax}, the
 * missing bundle alone is enough, so a submitter cannot keep its turn with small, occasional
 * deliveries.
 *
 * <p>The timeout is three blocks plus twice the worst lag of recent turns, and at most {@code
 * blocksMax}. The slowest third of those turns is ignored, because Byzantine submitters may have
 * delayed them on purpose.
 */
final class DeliveryPace {
  /**
   * The number of recent turns whose delivery lags determine how long a submitter may lag before
   * the next replica takes over. The slowest {@code SLOW_TURNS} of these turns are ignored.
   */
  private static final int TURNS = 9;

  private static final int SLOW_TURNS = 3;

  /**
   * The base of the delivery timeout, in blocks: enough for a transaction to be mined and observed,
   * even if it was sent just too late for one block.
   */
  private static final int BLOCKS_MIN = 3;

  private final int blocksMax;

  /**
   * The sequence number up to which this replica had all bundles, at each of the last {@code
   * blocksMax + 1} blocks. It is a ring buffer indexed by block number.
   */
  private final long[] held;

  /**
   * The last bundle that the Inbox had accepted at each recent block, as a ring buffer indexed by
   * block number.
   */
  private final long[] accepted;

  private final int[] turnLags = new int[TURNS];
  private long block = -1;
  private long firstBlock;
  private int turns;

  /**
   * Creates a tracker of delivery lag. Until enough turns have been measured, the timeout for
   * submitters is {@code blocksMax}.
   *
   * @param blocksMax the most blocks by which deliveries may lag before the next replica takes over
   */
  DeliveryPace(int blocksMax) {
    this.blocksMax = blocksMax;
    this.held = new long[blocksMax + 1];
    this.accepted = new long[blocksMax + 1];
    Arrays.fill(turnLags, blocksMax);
  }

  /**
   * Records the sequence numbers up to which this replica has all bundles and up to which the Inbox
   * has accepted them, as of block {@code number}. Any blocks skipped since the previous call are
   * recorded with that call's values.
   */
  void onBlock(long number, long heldNow, long acceptedNow) {
    if (block < 0 || number < block) {
      // Start a new history: this is the first call, or the block number has decreased because of
      // a reorg or because an RPC endpoint earlier reported too high a number.
      firstBlock = number;
    } else {
      for (long missed = Math.max(block + 1, number - blocksMax); missed < number; missed++) {
        store(missed, held[indexOf(block)], accepted[indexOf(block)]);
      }
    }
    store(number, heldNow, acceptedNow);
    block = number;
  }

  private void store(long number, long heldThen, long acceptedThen) {
    held[indexOf(number)] = heldThen;
    accepted[indexOf(number)] = acceptedThen;
  }

  private int indexOf(long number) {
    return (int) (number % held.length);
  }

  /**
   * Returns the number of blocks for which deliveries have been lagging, at most {@code blocksMax};
   * 0 if they are on time.
   *
   * @param since the earliest block to consider
   */
  int lagBlocks(long since) {
    long present = accepted[indexOf(block)];
    long lookBack = Math.min(blocksMax, block - Math.max(since, firstBlock));
    for (int blocks = (int) lookBack; blocks > 0; blocks--) {
      int then = indexOf(block - blocks);
      long due = blocks == blocksMax ? held[then] : Math.min(held[then], accepted[then] + blocks);
      if (present < due) {
        return blocks;
      }
    }
    return 0;
  }

  /** Records the worst lag, in blocks, of a submitter's turn that has ended. */
  void onTurnEnded(int worstLag) {
    turnLags[turns++ % TURNS] = worstLag;
  }

  /** Returns the lag, in blocks, at which the next replica takes over from the submitter. */
  int timeoutBlocks() {
    int[] sorted = turnLags.clone();
    Arrays.sort(sorted);
    return Math.min(blocksMax, BLOCKS_MIN + 2 * sorted[TURNS - 1 - SLOW_TURNS]);
  }
}
