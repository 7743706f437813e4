package dev.mallard.node.follow;

/**
 * Paces a periodic read of state that only new blocks can change, so that a chain with slow blocks
 * is read less often. Not thread-safe.
 */
public final class ReadPace {
  private final int blocks;
  private boolean hasRead;
  private long readBlock;
  private long readMillis;

  /** The first read is due at once, and each later one after the given number of blocks. */
  public ReadPace(int blocks) {
    this.blocks = blocks;
  }

  /**
   * Returns whether a read is due, and if so records it. It is also due if the chain has become
   * much shorter.
   *
   * @param millisMax the longest time between reads, because a response may have been wrong, or the
   *     chain may produce no further blocks
   */
  public boolean tryRead(long block, long nowMillis, long millisMax) {
    if (hasRead && Math.abs(block - readBlock) < blocks && nowMillis - readMillis < millisMax) {
      return false;
    }
    hasRead = true;
    readBlock = block;
    readMillis = nowMillis;
    return true;
  }

  /** Makes the next read due at once, for example because the last one failed. */
  public void reset() {
    hasRead = false;
  }
}
