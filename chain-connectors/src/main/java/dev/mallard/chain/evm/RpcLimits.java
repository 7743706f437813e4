package dev.mallard.chain.evm;

import java.time.Duration;

/**
 * The limits on one RPC endpoint. However the endpoint behaves, a single HTTP request cannot take
 * more time or memory than they allow ([G-4]).
 *
 * @param connectTimeout the time allowed for establishing a connection
 * @param requestTimeout the time allowed from sending a request to the last byte of its response
 * @param responseBytesMax the size of the largest response that is read
 * @param backoffMin the first pause before a failed endpoint is checked again or a WebSocket is
 *     reconnected; it doubles with each further failure, up to {@code backoffMax}
 * @param logRangeBlocksMax the maximum number of blocks in one log query, unless the chain's
 *     profile sets one; a range that the endpoint refuses is halved
 */
public record RpcLimits(
    Duration connectTimeout,
    Duration requestTimeout,
    int responseBytesMax,
    Duration backoffMin,
    Duration backoffMax,
    int logRangeBlocksMax) {

  /** Limits that suit a chain node on the same machine, and most hosted endpoints. */
  public static final RpcLimits DEFAULT =
      new RpcLimits(
          Duration.ofSeconds(3),
          Duration.ofSeconds(8),
          8 << 20,
          Duration.ofMillis(500),
          Duration.ofSeconds(15),
          2_000);

  public RpcLimits {
    if (connectTimeout.isNegative() || requestTimeout.compareTo(connectTimeout) < 0) {
      throw new IllegalArgumentException(
          "the request time-out ("
              + requestTimeout
              + ") must not be below the connect time-out ("
              + connectTimeout
              + ")");
    }
    if (backoffMin.isNegative() || backoffMax.compareTo(backoffMin) < 0) {
      throw new IllegalArgumentException(
          "invalid back-off range: " + backoffMin + " to " + backoffMax);
    }
    if (responseBytesMax < 1 << 16 || logRangeBlocksMax < 1) {
      throw new IllegalArgumentException(
          "the response size limit must be at least 64 KiB, and the log range at least one block");
    }
  }
}
