package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.ChainUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The height of the newest block that this node has seen. Reads of the newest state compare their
 * own block with it, to detect older state from a lagging endpoint, or from one lagging backend of
 * a load balancer. Thread-safe.
 */
public final class ChainTip {

  private final AtomicLong height = new AtomicLong();

  /** A read of the newest state. */
  @FunctionalInterface
  public interface Read<T> {
    T run() throws ChainUnavailableException;
  }

  /** Fails if a response comes from a block below the highest one seen so far. */
  public void requireNotBehind(long block) throws EndpointFaultException {
    long known = height.get();
    if (block < known) {
      throw new EndpointFaultException.Behind(
          "stale: its newest block is " + block + ", and " + known + " was seen already");
    }
  }

  /**
   * Sends calls that read the newest state, and fails if the backend that serves them is behind the
   * highest block seen so far.
   */
  public List<RpcResponse> send(RpcEndpoint endpoint, List<RpcCall> calls)
      throws EndpointFaultException {
    if (height.get() == 0) {
      return endpoint.send(calls);
    }
    List<RpcCall> all = new ArrayList<>(List.of(RpcCall.blockNumber()));
    all.addAll(calls);
    List<RpcResponse> responses = endpoint.send(all);
    requireNotBehind(BlockReader.number(responses.getFirst()));
    return responses.subList(1, responses.size());
  }

  /** Forgets the highest block seen so far, as a restart does. */
  public void forget() {
    height.set(0);
  }

  public void raise(long block) {
    height.accumulateAndGet(block, Math::max);
  }

  /**
   * Runs a read that calls {@link #requireNotBehind}. If the read fails because the endpoints are
   * behind the highest block seen so far, either the chain has become shorter or that block number
   * was wrong. The number is then forgotten, and the read is repeated once.
   */
  public <T> T readFresh(Read<T> read) throws ChainUnavailableException {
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
