package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.stake.internal.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Retries requests with back-off if the failure may be transient, such as a gateway error or an
 * error message with no recognized cause. It mainly serves commands, whose endpoints make only one
 * attempt per request.
 */
public final class RpcRetry {
  private static final Duration BACKOFF_MIN = Duration.ofMillis(100);

  /** The maximum number of retries, whose pauses add up to 3.1 seconds. */
  private static final int RETRIES_MAX = 5;

  /**
   * Matches the errors with which a chain node reports that it has pruned a block's state. A retry
   * cannot help with these.
   */
  private static final Pattern OLD_STATE =
      Pattern.compile("(?i)pruned|missing trie node|historical state");

  private RpcRetry() {}

  /** One or more requests that are safe to repeat. */
  @FunctionalInterface
  public interface Requests<T> {
    T run() throws EndpointFaultException;
  }

  /**
   * Sends a call with retries and returns the last response, which may be an error. An error or an
   * empty result is returned only after {@linkplain #confirmed a repeated request has confirmed
   * it}.
   */
  public static RpcResponse send(RpcEndpoint endpoint, RpcCall call) throws EndpointFaultException {
    return send(call, () -> endpoint.send(call));
  }

  static RpcResponse send(RpcCall call, Requests<RpcResponse> request)
      throws EndpointFaultException {
    Predicate<RpcResponse> isRetried = it -> isTransient(it) || lacksNumberedState(call, it);
    return confirmed(call, () -> run(request, isRetried), isRetried);
  }

  /** Like {@link #send}, but without pauses, for a call that many endpoints always refuse. */
  public static RpcResponse sendOptional(RpcEndpoint endpoint, RpcCall call)
      throws EndpointFaultException {
    return confirmed(call, () -> endpoint.send(call), _ -> false);
  }

  /**
   * Runs a request, and accepts an error or an empty result only when a response of the same kind
   * arrives a second time. Endpoints give such responses when one of their backends lacks a block
   * or its state, and have even reported a revert in that case.
   *
   * @param wasRetried matches the errors that {@code request} has already retried, which need no
   *     further confirmation
   */
  private static RpcResponse confirmed(
      RpcCall call, Requests<RpcResponse> request, Predicate<RpcResponse> wasRetried)
      throws EndpointFaultException {
    Map<String, RpcResponse> seen = new HashMap<>();
    while (true) {
      RpcResponse response = request.run();
      Optional<String> lack = lack(call, response);
      if (lack.isEmpty() || wasRetried.test(response)) {
        return response;
      }
      RpcResponse earlier = seen.put(lack.get(), response);
      if (earlier != null) {
        return hasRevertData(earlier) && !hasRevertData(response) ? earlier : response;
      }
    }
  }

  private static boolean hasRevertData(RpcResponse response) {
    return response instanceof RpcResponse.Failure failure
        && failure.data().length() > "0x".length();
  }

  /**
   * Classifies a response that may only mean that the backend lacks the data, such as an error,
   * null or an empty value. Returns the name of its kind, or empty if the response needs no
   * confirmation.
   */
  private static Optional<String> lack(RpcCall call, RpcResponse response) {
    return switch (response) {
      case RpcResponse.Failure failure when failure.isMethodMissing() -> Optional.empty();
      case RpcResponse.Failure failure -> Optional.of(failure.isRevert() ? "revert" : "error");
      case RpcResponse.Result(JsonNode value) when value.isNull() -> Optional.of("null");
      case RpcResponse.Result(JsonNode value)
          when value.has("logs") && !value.hasNonNull("gasUsed") ->
          Optional.of("no gas");
      case RpcResponse.Result(JsonNode value) ->
          isEmpty(call, value) ? Optional.of("empty") : Optional.empty();
    };
  }

  private static boolean isEmpty(RpcCall call, JsonNode value) {
    if (value.isString()) {
      return RpcResponse.STATE_METHODS.contains(call.method())
          && Set.of("0x", "0x0").contains(value.stringValue());
    }
    return value.has("logs") && value.get("logs").isEmpty();
  }

  public static <T> T run(Requests<T> requests) throws EndpointFaultException {
    return run(requests, result -> false);
  }

  private static <T> T run(Requests<T> requests, Predicate<T> isRefusal)
      throws EndpointFaultException {
    for (int retry = 0; retry < RETRIES_MAX; retry++) {
      try {
        T result = requests.run();
        if (!isRefusal.test(result)) {
          return result;
        }
      } catch (EndpointFaultException fault) {
        if (fault.getCause() != null && !(fault instanceof EndpointFaultException.Refused)) {
          // Unless it is an HTTP status, a cause means that the endpoint is unreachable, that a
          // timeout has passed, or that the thread was interrupted. None of these is retried.
          throw fault;
        }
      }
      RpcBackoff.pause(
          RpcEnvironment.Timer.SYSTEM,
          Duration.ofNanos(Backoff.delay(BACKOFF_MIN.toNanos(), retry)));
    }
    return requests.run();
  }

  /**
   * Returns whether a backend lacks the block at which a command reads the state. Another backend
   * has named that block, so this one may only be lagging.
   */
  private static boolean lacksNumberedState(RpcCall call, RpcResponse response) {
    return RpcResponse.STATE_METHODS.contains(call.method())
        && call.params().getLast() instanceof String block
        && block.startsWith("0x")
        && response instanceof RpcResponse.Failure failure
        && !failure.isRevert()
        && !OLD_STATE.matcher(failure.message()).find()
        && failure.fault() instanceof EndpointFaultException.BlockUnknown;
  }

  /**
   * Returns whether an error response may be transient. CometBFT nodes, for example, expose a block
   * shortly before they have indexed its transactions. A contract that fails would fail again.
   */
  private static boolean isTransient(RpcResponse response) {
    return response instanceof RpcResponse.Failure failure
        && !ContractErrors.isExecutionFailure(failure.message())
        && (failure.isUnexplained() || failure.message().contains("from comet block"));
  }
}
