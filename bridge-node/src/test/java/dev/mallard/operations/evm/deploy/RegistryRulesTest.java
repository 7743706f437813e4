package dev.mallard.operations.evm.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("EPOCH-5")
final class RegistryRulesTest {
  /**
   * A validator set must expire before its stake can be withdrawn, but must outlast a one-week
   * pause.
   */
  @ParameterizedTest
  @ValueSource(ints = {14, 21, 28, 365})
  void validatorSetsExpireBeforeUnbondingEnds(int days) {
    Duration unbonding = Duration.ofDays(days);
    RegistryRules rules = RegistryRules.withStakingModule(BigInteger.ONE, unbonding);
    Duration detectionDelay = Duration.ofHours(1);
    assertTrue(
        rules
                .trustingPeriod()
                .plus(rules.evidencePeriod())
                .plus(detectionDelay)
                .compareTo(unbonding)
            < 0,
        rules::toString);
    assertTrue(rules.trustingPeriod().minus(rules.epochMax()).toDays() >= 7, rules::toString);
    assertTrue(rules.epochMin().compareTo(rules.epochMax()) < 0, rules::toString);
    assertTrue(
        rules.trustingPeriod().compareTo(RegistryRules.TRUSTING_PERIOD_MAX) <= 0, rules::toString);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 13})
  void aTestNetworksSetsAlsoExpireBeforeUnbondingEnds(int days) {
    Duration unbonding = Duration.ofDays(days);
    RegistryRules rules = RegistryRules.forTestNetwork(BigInteger.ONE, unbonding);
    assertEquals(Duration.ofHours(16L * days), rules.trustingPeriod());
    assertEquals(Duration.ofHours(6L * days), rules.evidencePeriod());
    assertTrue(rules.epochMin().compareTo(rules.epochMax()) <= 0, rules::toString);
  }

  @Test
  void aPermissionedChainHasTheShortestTrustingPeriod() {
    assertEquals(
        Duration.ofHours(224), RegistryRules.permissioned(BigInteger.ONE).trustingPeriod());
  }

  @Test
  void tooShortAnUnbondingIsRefused() {
    assertThrows(
        IllegalArgumentException.class,
        () -> RegistryRules.withStakingModule(BigInteger.ONE, Duration.ofDays(13)));
  }
}
