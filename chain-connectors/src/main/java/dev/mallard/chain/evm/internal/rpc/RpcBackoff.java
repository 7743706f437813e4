package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.stake.internal.Backoff;
import java.time.Duration;

/** The pause before the connector tries a failed RPC endpoint again. */
final class RpcBackoff {
  private static final int DOUBLINGS_MAX = 16;

  private RpcBackoff() {}

  /** Returns the pause after a failure that follows the given number of consecutive failures. */
  static Duration delay(RpcLimits limits, int earlierFailures) {
    int doublings = Math.min(earlierFailures, DOUBLINGS_MAX);
    return Duration.ofNanos(
        Backoff.delay(limits.backoffMin().toNanos(), doublings, limits.backoffMax().toNanos()));
  }

  static void pause(RpcEnvironment.Timer timer, Duration time) throws EndpointFaultException {
    try {
      timer.sleep(time);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new EndpointFaultException("interrupted", stopped);
    }
  }
}
