package dev.mallard.operations.family.model.validator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests when an epoch can end without its offline validators, and how much of a bond the cap on new
 * stake allows.
 */
final class EpochOutlookTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  /**
   * Returns a member that is excluded in {@code daysLeft} days unless it sends a heartbeat. A
   * {@code daysLeft} of 30, the full period, stands for an online validator with a recent
   * heartbeat.
   */
  private static Member member(long stake, int daysLeft) {
    BigInteger wei = BigInteger.valueOf(stake);
    return new Member(
        BridgeAddress.ZERO,
        wei,
        wei,
        wei,
        stake > 0,
        false,
        false,
        NOW,
        daysLeft == 30,
        after(daysLeft),
        false,
        Optional.empty(),
        Optional.empty());
  }

  private static Instant after(int days) {
    return NOW.plus(Duration.ofDays(days));
  }

  /** Returns an outlook whose allowance for new bonds is 10 wei and recovers in 10 days. */
  private static EpochOutlook outlook(long floor, long available, Member... members) {
    StakeLimits.Cap cap =
        new StakeLimits.Cap(BigInteger.valueOf(available), BigInteger.TEN, Duration.ofDays(10));
    return new EpochOutlook(
        1,
        1,
        NOW,
        NOW,
        Optional.empty(),
        false,
        false,
        true,
        List.of(members),
        List.of(),
        Duration.ofDays(7),
        new RegistryTraits("2.1", List.of(), Currency.EVM, true, false),
        Optional.of(new StakeLimits(BigInteger.valueOf(floor), Optional.of(cap), false)),
        Optional.empty());
  }

  @Test
  void onlyAsManyOfflineValidatorsAreWaitedForAsAreNeeded() {
    Member[] members = {member(60, 30), member(20, 9), member(10, 2), member(10, 5)};
    assertEquals(Optional.of(after(5)), outlook(50, 0, members).endWithoutOfflineValidators());
    assertEquals(Optional.empty(), outlook(81, 0, members).endWithoutOfflineValidators());
  }

  @Test
  void noWaitIsReportedIfUnderAThirdOrHalfOfTheStakeIsOffline() {
    assertEquals(
        Optional.empty(),
        outlook(1, 0, member(67, 30), member(33, 2)).endWithoutOfflineValidators());
    assertEquals(
        Optional.empty(),
        outlook(1, 0, member(50, 30), member(50, 2)).endWithoutOfflineValidators());
  }

  @Test
  void aFullSetCanBeEnteredOnlyWhileTheAllowanceIsUnused() {
    BigInteger entryBond = BigInteger.valueOf(41);
    assertEquals(new BondPlan.Part(entryBond, after(35)), planInFullSet(10, 45));
    assertEquals(new BondPlan.Whole(), planInFullSet(10, 41));
    assertEquals(new BondPlan.NotYet(entryBond, after(3)), planInFullSet(7, 45));
  }

  private static BondPlan planInFullSet(long available, long wanted) {
    EpochOutlook outlook = outlook(50, available, member(60, 30), member(40, 30));
    return BondPlan.of(outlook, member(0, 30), BigInteger.valueOf(wanted), BigInteger.ONE, 2, 0);
  }

  @Test
  void aReturningBondDoesNotUseTheAllowanceForNewStake() {
    assertEquals(new BondPlan.Whole(), planReturn(10, 10, 1));
    assertEquals(new BondPlan.Part(BigInteger.TEN, after(2)), planReturn(10, 12, 1));
    assertEquals(new BondPlan.TooLarge(), planReturn(11, 11, 1));
    assertEquals(new BondPlan.Whole(), planReturn(11, 11, 2), "it left in this epoch");
  }

  /**
   * Returns the plan for a key that has left and rejoins with its existing bond in epoch 1, while
   * the allowance for new stake is exhausted.
   */
  private static BondPlan planReturn(long bonded, long wanted, long leftFrom) {
    Member left =
        new Member(
            BridgeAddress.ZERO,
            BigInteger.ZERO,
            BigInteger.ZERO,
            BigInteger.valueOf(bonded),
            false,
            false,
            false,
            NOW,
            true,
            after(30),
            false,
            Optional.empty(),
            Optional.empty());
    EpochOutlook outlook = outlook(50, 0, member(100, 30));
    return BondPlan.of(outlook, left, BigInteger.valueOf(wanted), BigInteger.ONE, 5, leftFrom);
  }
}
