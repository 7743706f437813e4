package dev.mallard.chain.evm;

import java.time.Duration;
import java.util.function.Predicate;

/**
 * Repeats what a command requests, with back-off, where the refusal may pass: a gateway's error, or
 * a limit in unknown words. A node needs none of this, because its own loops try again.
 */
final class RpcRetry {
  private static final Duration BACKOFF_MIN = Duration.ofMillis(100);

  /** 3.1 seconds in all. */
  private static final int RETRIES_MAX = 5;

  private RpcRetry() {}

  /** Requests that may be repeated. */
  @FunctionalInterface
  interface Requests<T> {
    T run() throws EndpointFaultException;
  }

  /** The last response, which may be a failure. */
  static RpcAnswer ask(RpcEndpoint endpoint, RpcCall call) throws EndpointFaultException {
    return run(() -> endpoint.ask(call), RpcRetry::mayPass);
  }

  static <T> T run(Requests<T> requests) throws EndpointFaultException {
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
        if (fault.getCause() != null) { // unreachable, or it has been waited for already
          throw fault;
        }
      }
      RpcThrottle.pause(BACKOFF_MIN.multipliedBy(1L << retry));
    }
    return requests.run();
  }

  /** Nodes with CometBFT show a block a moment before they have indexed its transactions. */
  private static boolean mayPass(RpcAnswer answer) {
    return answer instanceof RpcAnswer.Failure failure
        && (failure.isUnexplained() || failure.message().contains("from comet block"));
  }
}
