package dev.mallard.picsou.internal.c3b.ack;

/** Builds a phi-list, the bitmap of bundles held beyond the cumulative ack number ([ACK-1]). */
public final class PhiBuilder {
  private final long cumulative;
  private final int length;
  private final long[] words;

  /**
   * Creates a builder in which no bundle is marked as held.
   *
   * @param cumulative the cumulative ack number p
   * @param last the highest bundle that the list may cover
   * @param bitsMax φ, the maximum length of the list
   */
  public PhiBuilder(long cumulative, long last, int bitsMax) {
    this.cumulative = cumulative;
    this.length = Math.clamp(last - cumulative, 0, bitsMax);
    this.words = new long[(length + Long.SIZE - 1) / Long.SIZE];
  }

  /** Marks a bundle as held. A bundle outside the list's range is ignored. */
  public void onHeld(long sequence) {
    long offset = sequence - cumulative - 1;
    if (offset >= 0 && offset < length) {
      words[(int) (offset / Long.SIZE)] |= 1L << offset % Long.SIZE;
    }
  }

  public PhiList build() {
    return length == 0 ? PhiList.EMPTY : PhiList.of(words, length);
  }
}
