package dev.mallard.chain.evm.internal.tx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("DLV-2")
final class GasLimitPolicyTest {
  private static final long ALLOWED = 8_000_000;

  private static final long GAS_MAX = 12_000_000;
  private final GasLimitPolicy policy = new GasLimitPolicy();
  private long next = 1;

  /**
   * Sends deliveries until one gets a gas limit based on its simulation. Returns how many got the
   * worst-case gas before that.
   */
  private int countFullGasDeliveries() {
    int count = 0;
    while (policy.limit(next, 800_000, ALLOWED, GAS_MAX) == ALLOWED) {
      policy.onSent(next);
      count++;
      next++;
    }
    return count;
  }

  private void failDelivery() {
    policy.onSent(next);
    policy.onFailed(next);
  }

  @Test
  void aMarginOfAnEighthIsAddedUpToTheAllowance() {
    assertEquals(900_000, policy.limit(1, 800_000, ALLOWED, GAS_MAX));
    assertEquals(850_000, policy.limit(1, 800_000, 850_000, GAS_MAX));
    assertEquals(12_000_000, policy.limit(1, 11_500_000, 50_000_000, GAS_MAX));
    assertEquals(13_000_000, policy.limit(1, 13_000_000, 50_000_000, GAS_MAX), "it does not fit");
  }

  @Test
  void repeatedFailuresDoubleTheNumberOfFullGasDeliveries() {
    assertEquals(0, countFullGasDeliveries());
    failDelivery();
    assertEquals(16, countFullGasDeliveries());
    failDelivery();
    assertEquals(32, countFullGasDeliveries());
    for (int i = 0; i < 40; i++) {
      policy.onSent(next);
    }
    failDelivery();
    assertEquals(16, countFullGasDeliveries(), "the count resets after many successful deliveries");
  }

  /**
   * A third party may deliver the first entries of a failed delivery, so that the retry starts at a
   * later index.
   */
  @Test
  void aFailureIsRememberedAfterAThirdPartyDeliversPartOfIt() {
    policy.onSent(50);
    policy.onFailed(1);
    assertEquals(ALLOWED, policy.limit(20, 800_000, ALLOWED, GAS_MAX));
  }
}
