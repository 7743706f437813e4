package dev.mallard.replica;

/**
 * The memory that all streams of a node share, beside each stream's own windows ([G-4]).
 *
 * @param outgoing for bundles from their reading until they are quacked
 * @param incoming for bundles until they are verified
 */
public record StreamMemory(SharedBytes outgoing, SharedBytes incoming) {
  /** For a pair of streams that only its windows limit. */
  public static StreamMemory unshared() {
    return new StreamMemory(
        new SharedBytes(Long.MAX_VALUE, 0, 1), new SharedBytes(Long.MAX_VALUE, 0, 1));
  }
}
