package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The height of the newest block that this node has seen. Reads of the newest state compare their
 * own block with it, so that a lagging endpoint, or one lagging backend of a load balancer, cannot
 * take the node back in time. Thread-safe.
 */
final class ChainTip {

  private final AtomicLong height = new AtomicLong();

  /** A read of the newest state. */
  @FunctionalInterface
  interface Read<T> {
    T run() throws ChainUnavailableException;
  }

  long height() {
    return height.get();
  }

  /** Fails if a response is from an older block than an earlier response was. */
  void require(long block) throws EndpointFaultException {
    long known = height.get();
    if (block < known) {
      throw new EndpointFaultException.Behind(
          "stale: its newest block is " + block + ", and " + known + " was seen already");
    }
  }

  void raise(long block) {
    height.accumulateAndGet(block, Math::max);
  }

  /**
   * Runs a read that calls {@link #require}. If no endpoint reaches the height, the chain has
   * become shorter or the height was wrong, so the read is repeated without it.
   */
  <T> T fresh(Read<T> read) throws ChainUnavailableException {
    try {
      return read.run();
    } catch (ChainUnavailableException e) {
      if (e.getCause() instanceof EndpointFaultException.Behind && height.getAndSet(0) > 0) {
        return read.run();
      }
      throw e;
    }
  }
}
