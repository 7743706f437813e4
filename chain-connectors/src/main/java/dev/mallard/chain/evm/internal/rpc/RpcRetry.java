package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.stake.internal.Backoff;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Retries requests with back-off if the failure may be transient, such as a gateway error or an
 * error message with no recognized cause. It mainly serves commands, whose endpoints make only one
 * attempt per request.
 */
public final class RpcRetry {
  private static final Duration BACKOFF_MIN = Duration.ofMillis(100);

  /** The maximum number of retries, whose pauses add up to 3.1 seconds. */
  private static final int RETRIES_MAX = 5;

  private RpcRetry() {}

  /** One or more requests that are safe to repeat. */
  @FunctionalInterface
  public interface Requests<T> {
    T run() throws EndpointFaultException;
  }

  /** Sends a call with retries and returns the last response, which may be an error. */
  public static RpcResponse send(RpcEndpoint endpoint, RpcCall call) throws EndpointFaultException {
    return run(() -> endpoint.send(call), RpcRetry::isTransient);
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
   * Returns whether an error response may be transient. CometBFT nodes, for example, expose a block
   * shortly before they have indexed its transactions. A contract that fails would fail again.
   */
  private static boolean isTransient(RpcResponse response) {
    return response instanceof RpcResponse.Failure failure
        && !ContractErrors.isExecutionFailure(failure.message())
        && (failure.isUnexplained() || failure.message().contains("from comet block"));
  }
}
