package dev.mallard.operations.family.model.validator;

import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;

/**
 * The part of a wanted bond that a key can bond now. The registry limits how much new stake all
 * accounts together may bond in a period, and calls that amount the allowance. All amounts are in
 * the native token's smallest unit.
 */
public sealed interface BondPlan {
  /** The whole wanted amount can be bonded now. */
  record Whole() implements BondPlan {}

  /**
   * Only part of the wanted amount can be bonded now, possibly nothing beyond the current bond.
   *
   * @param bond the total bond afterwards
   * @param moreAt when the registry's allowance for new bonds will cover the rest, or will have
   *     fully recovered if the rest exceeds it
   */
  record Part(BigInteger bond, Instant moreAt) implements BondPlan {}

  /**
   * The registry's remaining allowance for new bonds does not cover even the smallest bond with
   * which the key enters the validator set.
   *
   * @param minimum that smallest bond
   * @param possibleAt when the allowance will cover it
   */
  record NotYet(BigInteger minimum, Instant possibleAt) implements BondPlan {}

  /**
   * The key has left, and its bond exceeds even the registry's full allowance for new bonds, so it
   * cannot rejoin.
   */
  record TooLarge() implements BondPlan {}

  /**
   * Computes how much can be bonded now, by the same rules as the registry's limit on new stake.
   * Some registries exempt the bond of a returning key from that limit. A key that rejoins in a
   * later epoch then uses a separate allowance, whose state the registry does not report. The
   * registry may therefore temporarily refuse a rejoining key that this plan accepts.
   *
   * @param wanted the wanted total bond
   * @param bondMin the registry's minimum bond
   * @param validatorsMax the maximum size of the validator set
   * @param leftFrom the first epoch whose validator set no longer has the key; 0 if the registry
   *     has no record that the key has left a validator set
   */
  static BondPlan of(
      EpochOutlook outlook,
      Member own,
      BigInteger wanted,
      BigInteger bondMin,
      long validatorsMax,
      long leftFrom) {
    StakeLimits.Cap cap = outlook.limits().flatMap(StakeLimits::cap).orElse(null);
    if (cap == null) {
      return new Whole();
    }
    BigInteger target = wanted.max(own.bonded());
    BigInteger exempt = own.isListed() ? own.bonded() : own.stakeBehind();
    BigInteger entryBond =
        own.isListed() ? BigInteger.ZERO : entryBond(outlook, bondMin, validatorsMax);
    if (!own.isListed() && outlook.traits().exemptsReturningBonds()) {
      exempt = leftFrom == 0 ? BigInteger.ZERO : own.bonded();
      if (leftFrom <= outlook.epoch() && exempt.compareTo(cap.allowance().max(entryBond)) > 0) {
        return new TooLarge();
      }
    }
    // While none of the allowance for new bonds is in use, the registry accepts the smallest bond
    // with which a key enters the validator set, even if that bond exceeds the allowance.
    BigInteger available =
        cap.available().equals(cap.allowance()) ? cap.available().max(entryBond) : cap.available();
    if (target.subtract(exempt).compareTo(available) <= 0) {
      return new Whole();
    }
    BigInteger minimum = entryBond.max(own.bonded());
    BigInteger needed = minimum.subtract(exempt);
    if (needed.compareTo(cap.allowance().max(entryBond)) > 0) {
      return new TooLarge();
    }
    if (needed.compareTo(available) > 0) {
      return new NotYet(minimum, outlook.now().plus(cap.timeUntil(needed)));
    }
    BigInteger bond = minimum.max(exempt.add(worthBonding(available, cap))).min(target);
    // The remaining allowance is negative if the smallest bond that enters the validator set
    // exceeded the whole allowance.
    BigInteger left = cap.available().subtract(bond.subtract(exempt));
    StakeLimits.Cap after = new StakeLimits.Cap(left, cap.allowance(), cap.period());
    return new Part(bond, outlook.now().plus(after.timeUntil(target.subtract(bond))));
  }

  /**
   * Returns the smallest bond with which a key can enter the validator set: {@code bondMin} or, if
   * the set is full, at least one unit more than the lowest bond among the candidates.
   */
  private static BigInteger entryBond(
      EpochOutlook outlook, BigInteger bondMin, long validatorsMax) {
    List<BigInteger> bonds =
        outlook.members().stream().filter(Member::isListed).map(Member::bonded).sorted().toList();
    return bonds.size() < validatorsMax
        ? bondMin
        : bondMin.max(bonds.getFirst().add(BigInteger.ONE));
  }

  /**
   * Returns the remaining allowance for new bonds, rounded down to three significant digits, or
   * zero if less than 1 % of the allowance remains. The allowance recovers every second, so a tiny
   * amount is nearly always available. Bonding it would do harm: new stake counts only after a
   * waiting period, and each top-up restarts that period for all of the key's waiting stake.
   */
  private static BigInteger worthBonding(BigInteger available, StakeLimits.Cap cap) {
    return available.multiply(BigInteger.valueOf(100)).compareTo(cap.allowance()) < 0
        ? BigInteger.ZERO
        : new BigDecimal(available).round(new MathContext(3, RoundingMode.DOWN)).toBigInteger();
  }
}
