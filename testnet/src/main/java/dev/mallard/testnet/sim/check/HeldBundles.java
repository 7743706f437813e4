package dev.mallard.testnet.sim.check;

import java.util.BitSet;

/**
 * A checker's record of which incoming bundles one replica has stored on disk. Bundles that the
 * local chain has executed count as stored.
 */
final class HeldBundles {
  private final BitSet bundles = new BitSet();
  private long executed;

  void hold(long sequence) {
    bundles.set(Math.toIntExact(sequence));
  }

  /**
   * Records that the local chain has executed all bundles up to the given one, in finalized blocks.
   */
  void execute(long sequence) {
    executed = Math.max(executed, sequence);
  }

  boolean isHeld(long sequence) {
    return sequence <= executed || (sequence < Integer.MAX_VALUE && bundles.get((int) sequence));
  }

  /** Returns the highest number up to which every bundle is held or executed. */
  long upTo() {
    int gap = bundles.nextClearBit(Math.toIntExact(executed) + 1);
    return gap - 1L;
  }
}
