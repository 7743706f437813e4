package dev.mallard.picsou.internal.c3b.ack;

import java.util.Arrays;

/**
 * A bitmap of the bundles held just beyond a cumulative ack number p: bit i stands for bundle p + 1
 * + i ([ACK-1]). A correct replica never sets bit 0, because holding that bundle would have raised
 * p. The list carries no signature, because it is never relayed.
 */
public final class PhiList {
  /** The list of length 0, which reports no bundle as either held or missing. */
  public static final PhiList EMPTY = new PhiList(new long[0], 0);

  private final long[] words;
  private final int length;

  private PhiList(long[] words, int length) {
    this.words = words;
    this.length = length;
  }

  /**
   * Creates a list from the words of a bitmap, least significant word first.
   *
   * @param length the number of bits in the list; further bits are discarded
   */
  public static PhiList of(long[] words, int length) {
    int wordCount = (length + Long.SIZE - 1) / Long.SIZE;
    if (length < 0 || words.length < wordCount) {
      throw new IllegalArgumentException(length + " bits do not fit " + words.length + " words");
    }
    long[] copy = Arrays.copyOf(words, wordCount);
    int tail = length % Long.SIZE;
    if (tail != 0) {
      copy[wordCount - 1] &= (1L << tail) - 1;
    }
    return new PhiList(copy, length);
  }

  /**
   * Returns the number of bits. The list covers that many bundles, starting right after the
   * cumulative ack number.
   */
  public int length() {
    return length;
  }

  /**
   * Returns whether bundle {@code p + 1 + offset} is held, where p is the cumulative ack number.
   * Returns false if the offset is outside the list.
   */
  public boolean isHeld(int offset) {
    return offset >= 0 && offset < length && (words[offset / Long.SIZE] >>> offset & 1) != 0;
  }

  /** Returns a copy of the bitmap's words, least significant word first. */
  public long[] words() {
    return words.clone();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PhiList that
        && length == that.length
        && Arrays.equals(words, that.words);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(words) + length;
  }

  @Override
  public String toString() {
    StringBuilder bits = new StringBuilder(length + 5).append("phi[");
    for (int i = 0; i < length; i++) {
      bits.append(isHeld(i) ? '1' : '0');
    }
    return bits.append(']').toString();
  }
}
