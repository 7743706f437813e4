package dev.mallard.picsou.internal.host;

import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.replica.port.SharedBytes;
import dev.mallard.picsou.internal.replica.port.StreamMemory;

/**
 * The total heap that a node may use for messages, regardless of the number of peers and streams
 * ([G-4]). The network queues, the journal's queue and the streams each get a fixed share, so that
 * a full buffer cannot take the memory that is needed to empty it.
 */
public record MemoryBudget(long bytes) {
  private static final long MIB = 1L << 20;

  /**
   * The minimum budget. It is enough for one stream to fill its send and receive windows at their
   * default sizes.
   */
  private static final long BYTES_MIN = 192 * MIB;

  private static final int PARTS = 24;

  /** Returns the budget for the heap of this process. */
  public static MemoryBudget ofThisJvm() {
    return ofHeap(Runtime.getRuntime().maxMemory());
  }

  /**
   * Returns a budget of 3/4 of the heap, but at least the minimum. The remainder is for
   * connections, validator sets and the REST API.
   */
  public static MemoryBudget ofHeap(long heapBytes) {
    return new MemoryBudget(Math.max(BYTES_MIN, heapBytes / 4 * 3));
  }

  private long parts(int count) {
    return bytes / PARTS * count;
  }

  /**
   * Returns the network limits: 4/24 of the budget for send queues, 3/24 for unprocessed messages,
   * and another 3/24 for partially received frames.
   */
  public NetLimits net() {
    return NetLimits.defaults().withMemoryLimits(parts(4), parts(3));
  }

  /** Returns the network limits that suit a level of protection. */
  public NetLimits net(Protection protection) {
    return protection.isSigned() ? net() : net().forUnsigned();
  }

  /** Returns the store limits, with 5/24 of the budget for the journal's queue. */
  public StoreLimits store() {
    return StoreLimits.defaults().withQueueBytesAtMost(parts(5));
  }

  /**
   * Returns the memory that all streams share: 4/24 of the budget for unquacked bundles, and 5/24
   * for unverified bundles.
   */
  public StreamMemory streams(int remotes) {
    return new StreamMemory(
        new SharedBytes(parts(2), parts(2), remotes), new SharedBytes(parts(1), parts(4), remotes));
  }
}
