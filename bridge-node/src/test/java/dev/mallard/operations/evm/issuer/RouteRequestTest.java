package dev.mallard.operations.evm.issuer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RouteRequestTest {
  @Test
  void aLimitThatWouldRefillFasterThanAskedIsRefused() throws Refusal {
    String refusal = assertThrows(Refusal.class, () -> rate("100", 24)).toString();
    assertTrue(refusal.contains("--accept fast-refill"), refusal);
    assertEquals(new Rate(BigInteger.valueOf(3_600), BigInteger.ONE), rate("36", 1));
    assertEquals(new Rate(BigInteger.valueOf(100), BigInteger.ONE), rate("1", 24, "fast-refill"));
    assertEquals(Rate.NONE, rate("0", 24));
  }

  /**
   * Returns the rate limit for a capacity that refills in the given hours. The token has two
   * decimals, and its route has a verifier, an account that must confirm payouts above the limit.
   */
  private static Rate rate(String capacity, int hours, String... accepted) throws Refusal {
    BridgeAddress account = new RsmId(9).asAddress();
    RouteRoles roles = new RouteRoles(account, Optional.empty(), Optional.of(account));
    return new RouteRequest.Limits(
            new PerChain<>(Optional.of(new BigDecimal(capacity)), Map.of()),
            Duration.ofHours(hours),
            List.of(accepted)::contains)
        .rate(new RsmId(1), 2, roles, new RsmId(2));
  }
}
