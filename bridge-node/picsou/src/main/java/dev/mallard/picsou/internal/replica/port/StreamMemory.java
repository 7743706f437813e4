package dev.mallard.picsou.internal.replica.port;

/**
 * The memory budgets that all streams of a node share, in addition to each stream's own flow
 * control limits ([G-4]).
 *
 * @param outgoing the budget for outgoing bundles, from when they are read until they are quacked
 * @param incoming the budget for incoming bundles until they are verified
 */
public record StreamMemory(SharedBytes outgoing, SharedBytes incoming) {
  /** Returns unlimited budgets, so that only each stream's own flow control limits its memory. */
  public static StreamMemory unshared() {
    return new StreamMemory(
        new SharedBytes(Long.MAX_VALUE, 0, 1), new SharedBytes(Long.MAX_VALUE, 0, 1));
  }
}
