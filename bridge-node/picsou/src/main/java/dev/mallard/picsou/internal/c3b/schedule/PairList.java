package dev.mallard.picsou.internal.c3b.schedule;

import dev.mallard.stake.StakeTable;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * A compact list of one bundle's sender-receiver pairs, at four bytes per pair. Size matters
 * because every bundle in flight may need such a list for resends, and in a large validator set a
 * list can have hundreds of pairs ([G-4]).
 */
final class PairList extends AbstractList<SendPair> implements RandomAccess {
  private static final int SIDE_BITS = 16;

  private int[] packed;
  private int size;

  /**
   * Creates an empty list. Replica indices must be below {@link StakeTable#VALIDATORS_MAX}.
   *
   * @param sizeMax the maximum number of pairs
   */
  PairList(int sizeMax) {
    this.packed = new int[sizeMax];
  }

  void append(int sender, int receiver) {
    packed[size++] = sender << SIDE_BITS | receiver;
  }

  /** Releases unused capacity and returns this list. No pairs can be appended afterwards. */
  PairList trimmed() {
    packed = Arrays.copyOf(packed, size);
    return this;
  }

  @Override
  public SendPair get(int index) {
    int pair = packed[Objects.checkIndex(index, size)];
    return new SendPair(pair >>> SIDE_BITS, pair & (1 << SIDE_BITS) - 1);
  }

  @Override
  public int size() {
    return size;
  }
}
