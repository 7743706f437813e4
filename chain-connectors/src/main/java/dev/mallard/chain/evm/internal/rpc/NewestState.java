package dev.mallard.chain.evm.internal.rpc;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps a command's reads of the newest block and its state from going back in time. If a response
 * comes from a lower block than an earlier response did, a lagging backend has served it, and the
 * call is sent again. Thread-safe.
 */
final class NewestState {
  /**
   * After this many responses in a row from below the highest block seen, the chain is assumed to
   * have become shorter, and the last response is accepted.
   */
  private static final int ATTEMPTS_MAX = 5;

  /**
   * A read of the newest state is batched with {@code eth_blockNumber}, to learn the backend's
   * height. That stops after this many refused batches, unless the endpoint has served such a batch
   * before.
   */
  private static final int REFUSALS_MAX = 2;

  private final RpcEndpoint endpoint;
  private final AtomicLong newestBlock = new AtomicLong();
  private final AtomicInteger refusals = new AtomicInteger();
  private volatile boolean hasServedBatch;

  /** A response, and the height of the backend that has served it, if that is known. */
  private record Served(RpcResponse response, OptionalLong height) {}

  NewestState(RpcEndpoint endpoint) {
    this.endpoint = endpoint;
  }

  /**
   * Sends a call, and sends it again if a lagging backend has served it. The call must be safe to
   * repeat.
   */
  RpcResponse send(RpcCall call) throws EndpointFaultException {
    if (needsHeight(call) && newestBlock.get() == 0) {
      // No block height is known yet. Read one, so that even the first response can be recognized
      // as stale.
      number(endpoint.send(RpcCall.blockNumber()))
          .ifPresent(height -> newestBlock.accumulateAndGet(height, Math::max));
    }
    for (int attempt = 1; ; attempt++) {
      long known = newestBlock.get();
      Served served = serve(call);
      long height = served.height().orElse(known);
      if (height >= known) {
        newestBlock.accumulateAndGet(height, Math::max);
        return served.response();
      }
      if (attempt == ATTEMPTS_MAX) {
        newestBlock.set(height);
        return served.response();
      }
    }
  }

  private Served serve(RpcCall call) throws EndpointFaultException {
    if (needsHeight(call)) {
      List<RpcResponse> both = trySendAfterHeight(call);
      if (both.isEmpty()) {
        RpcResponse alone = endpoint.send(call);
        refusals.incrementAndGet();
        return new Served(alone, OptionalLong.empty());
      }
      hasServedBatch = true;
      return new Served(both.getLast().withMissingStateAsError(call), number(both.getFirst()));
    }
    RpcResponse response = endpoint.send(call);
    boolean isHead = call.equals(RpcCall.blockNumber()) || call.equals(RpcCall.block("latest"));
    return new Served(response, isHead ? number(response) : OptionalLong.empty());
  }

  /**
   * Sends {@code eth_blockNumber} and the call as one batch, and returns no responses if the
   * endpoint refuses the batch. Until it has served a batch, any failure counts as a refusal,
   * because a server without batch support may even close the connection.
   */
  private List<RpcResponse> trySendAfterHeight(RpcCall call) throws EndpointFaultException {
    try {
      return endpoint.trySendAfterHeight(List.of(call));
    } catch (EndpointFaultException fault) {
      if (hasServedBatch) {
        throw fault;
      }
      return List.of();
    }
  }

  private boolean needsHeight(RpcCall call) {
    return (hasServedBatch || refusals.get() < REFUSALS_MAX)
        && RpcResponse.STATE_METHODS.contains(call.method())
        && call.params().contains("latest");
  }

  /**
   * Returns the block number from a response that holds a block number or a header, or empty if the
   * response is an error or malformed.
   */
  private static OptionalLong number(RpcResponse response) {
    try {
      return OptionalLong.of(
          response.value().isObject()
              ? BlockReader.head(response, "latest").ref().number()
              : BlockReader.number(response));
    } catch (EndpointFaultException _) {
      // If this is the response to the caller's own call, the caller reports the failure. A failure
      // of the added eth_blockNumber call only leaves the height unknown.
      return OptionalLong.empty();
    }
  }
}
