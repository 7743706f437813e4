package dev.mallard.deliver;

import java.util.Arrays;

/**
 * Measures by how many blocks deliveries lag, and derives how much lag to tolerate from recent
 * turns (runs of bundles assigned to one submitter). A replica takes over from the submitter when
 * the lag reaches that timeout ([DLV-2]).
 *
 * <p>A submitter is on time if, for each b below the maximum timeout T, it has delivered the
 * bundles that were due b blocks ago, or at least b bundles since then. After T blocks it must have
 * delivered everything that was due. So it cannot keep its turn with small, occasional deliveries.
 * The timeout is three blocks plus twice the worst lag of recent turns, and at most T. The slowest
 * third of those turns is ignored, because Byzantine submitters may have delayed them on purpose.
 */
final class DeliveryPace {
  /**
   * The number of recent submitter turns whose lags determine the timeout; the {@code SLOW_TURNS}
   * slowest are ignored.
   */
  private static final int TURNS = 9;

  private static final int SLOW_TURNS = 3;

  /**
   * The blocks needed for a transaction to be mined and observed, even if it just missed a block.
   */
  private static final int BLOCKS_MIN = 3;

  private final int blocksMax;

  /**
   * The highest bundle held at each of the last {@code blocksMax} + 1 blocks, as a ring buffer
   * indexed by block number. {@code accepted} does the same for the Inbox's highest bundle.
   */
  private final long[] held;

  private final long[] accepted;
  private final int[] turnLags = new int[TURNS];
  private long block = -1;
  private long firstBlock;
  private int turns;

  /**
   * Creates a tracker whose timeout starts at its maximum.
   *
   * @param blocksMax T, the maximum timeout in blocks
   */
  DeliveryPace(int blocksMax) {
    this.blocksMax = blocksMax;
    this.held = new long[blocksMax + 1];
    this.accepted = new long[blocksMax + 1];
    Arrays.fill(turnLags, blocksMax);
  }

  /**
   * Records the highest bundle held and the highest that the Inbox has accepted, as of block {@code
   * number}. Skipped blocks get the previous values.
   */
  void onBlock(long number, long heldNow, long acceptedNow) {
    if (block < 0 || number < block) {
      // History restarts at the first call, after a reorg, or after an RPC reported too high a
      // block.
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
