package dev.mallard.chain.evm.internal.rpc;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps a command's reads of the newest block and its state from going back in time. A response
 * from a lower block than the one before comes from a backend that lags, and is requested again.
 * Thread-safe.
 */
final class NewestState {
  /** After this many lower responses in a row, the chain counts as having become shorter. */
  private static final int ATTEMPTS_MAX = 5;

  /** Batching stops after this many refusals, unless the endpoint has served a batch before. */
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

  /** Sends any call that may be repeated. */
  RpcResponse send(RpcCall call) throws EndpointFaultException {
    if (needsHeight(call) && newestBlock.get() == 0) {
      // The first response needs a height to be compared with.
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

  /** A server that knows no batches may refuse one in any way, even by closing the connection. */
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

  /** Returns the number in a response that is a block's number or header. */
  private static OptionalLong number(RpcResponse response) {
    try {
      return OptionalLong.of(
          response.value().isObject()
              ? BlockReader.head(response, "latest").ref().number()
              : BlockReader.number(response));
    } catch (EndpointFaultException _) {
      // The caller reports a failure of its own call, and does not need that of the other.
      return OptionalLong.empty();
    }
  }
}
