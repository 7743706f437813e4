package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class AdaptiveLimitTest {
  private final AdaptiveLimit limit = new AdaptiveLimit(2_000);

  /** Sends full-size requests to an endpoint with a limit, and returns how many it refuses. */
  private int refusals(int requests, int endpointLimit) {
    int refused = 0;
    for (int i = 0; i < requests; i++) {
      int size = limit.value();
      if (size > endpointLimit) {
        limit.onRefused(size);
        refused++;
      } else {
        limit.onServed(size);
      }
    }
    return refused;
  }

  @Test
  void aLastingLimitIsRarelyTriedAgain() {
    refusals(10_000, 10);
    assertEquals(2, refusals(2 * 2_049, 10));
  }

  @Test
  void theLimitReturnsQuicklyOnceALargerRequestIsServed() {
    refusals(10_000, 10);
    refusals(2_048 + 8 * 32, Integer.MAX_VALUE);
    assertEquals(2_000, limit.value());
  }
}
