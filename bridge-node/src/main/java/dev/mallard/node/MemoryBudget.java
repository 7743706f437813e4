package dev.mallard.node;

import dev.mallard.net.NetLimits;
import dev.mallard.replica.SharedBytes;
import dev.mallard.replica.StreamMemory;
import dev.mallard.store.kv.StoreLimits;

/**
 * The heap that messages may take in a node, however many peers and streams it has ([G-4]). Each
 * stage has a fixed part, so that a full stage cannot starve the one that drains it.
 */
record MemoryBudget(long bytes) {
  private static final long MIB = 1L << 20;

  /** The least that holds a stream's default windows. */
  private static final long BYTES_MIN = 192 * MIB;

  private static final int PARTS = 24;

  static MemoryBudget ofThisJvm() {
    return ofHeap(Runtime.getRuntime().maxMemory());
  }

  /** 3/4 of a heap; the rest is for connections, validator sets and REST. */
  static MemoryBudget ofHeap(long heapBytes) {
    return new MemoryBudget(Math.max(BYTES_MIN, heapBytes / 4 * 3));
  }

  private long parts(int count) {
    return bytes / PARTS * count;
  }

  /** Send queues and unprocessed messages have 4 parts each, which gives partial frames 2. */
  NetLimits net() {
    return NetLimits.defaults().within(parts(4));
  }

  /** The journal's queue has 5 parts. */
  StoreLimits store() {
    return StoreLimits.defaults().within(parts(5));
  }

  /** Unquacked bundles have 4 parts, unverified bundles 5. */
  StreamMemory streams(int remotes) {
    return new StreamMemory(
        new SharedBytes(parts(2), parts(2), remotes), new SharedBytes(parts(1), parts(4), remotes));
  }
}
