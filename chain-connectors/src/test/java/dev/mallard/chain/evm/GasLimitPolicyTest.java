package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("DLV-2")
final class GasLimitPolicyTest {
  private static final long ALLOWED = 8_000_000;

  private final GasLimitPolicy choice = new GasLimitPolicy(12_000_000);
  private long next = 1;

  /**
   * Sends deliveries until one gets a gas limit based on its simulation. Returns how many got the
   * worst-case gas before that.
   */
  private int countFullGasDeliveries() {
    int count = 0;
    while (choice.limit(next, 800_000, ALLOWED) == ALLOWED) {
      choice.onSent(next);
      count++;
      next++;
    }
    return count;
  }

  private void failDelivery() {
    choice.onSent(next);
    choice.onFailed(next);
  }

  @Test
  void aMarginOfAnEighthIsAddedUpToTheAllowance() {
    assertEquals(900_000, choice.limit(1, 800_000, ALLOWED));
    assertEquals(850_000, choice.limit(1, 800_000, 850_000));
    assertEquals(12_000_000, choice.limit(1, 11_500_000, 50_000_000));
    assertEquals(13_000_000, choice.limit(1, 13_000_000, 50_000_000), "it does not fit");
  }

  @Test
  void repeatedFailuresDoubleTheNumberOfFullGasDeliveries() {
    assertEquals(0, countFullGasDeliveries());
    failDelivery();
    assertEquals(16, countFullGasDeliveries());
    failDelivery();
    assertEquals(32, countFullGasDeliveries());
    for (int i = 0; i < 40; i++) {
      choice.onSent(next);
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
    choice.onSent(50);
    choice.onFailed(1);
    assertEquals(ALLOWED, choice.limit(20, 800_000, ALLOWED));
  }
}
