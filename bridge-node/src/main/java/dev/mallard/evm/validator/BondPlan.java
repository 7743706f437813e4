package dev.mallard.evm.validator;

import static dev.mallard.chain.evm.ContractsFeature.RETURNING_BONDS;

import dev.mallard.evm.validator.EpochOutlook.Member;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;

/** How much of a wanted bond the cap on new stake lets a key have now. All amounts are in wei. */
public sealed interface BondPlan {
  /** All that is wanted. */
  record Whole() implements BondPlan {}

  /**
   * Only a part, perhaps nothing beyond the present bond.
   *
   * @param bond in all, afterwards
   * @param moreAt from when the allowance can cover the rest, or else is full
   */
  record Part(BigInteger bond, Instant moreAt) implements BondPlan {}

  /**
   * Not even the least with which the key gets a place.
   *
   * @param roomAt from when the allowance can cover it
   */
  record NotYet(BigInteger least, Instant roomAt) implements BondPlan {}

  /** The key has left, and its bond is too large ever to come back at once. */
  record TooLarge() implements BondPlan {}

  /**
   * Mirrors the registry's rule. The registry does not report how much of the allowance for
   * returning bonds is in use, so it may still refuse a return for a while.
   *
   * @param wanted in all
   * @param bondMin the registry's least bond
   * @param places how many validators the registry takes
   * @param leftFrom the first epoch without the key; 0 if it has not left one
   */
  static BondPlan of(
      EpochOutlook outlook,
      Member own,
      BigInteger wanted,
      BigInteger bondMin,
      long places,
      long leftFrom) {
    StakeLimits.Cap cap = outlook.limits().flatMap(StakeLimits::cap).orElse(null);
    if (cap == null) {
      return new Whole();
    }
    BigInteger target = wanted.max(own.bonded());
    BigInteger free = own.isListed() ? own.bonded() : own.stakeBehind();
    BigInteger place = own.isListed() ? BigInteger.ZERO : price(outlook, bondMin, places);
    if (!own.isListed() && outlook.version().has(RETURNING_BONDS)) {
      free = leftFrom == 0 ? BigInteger.ZERO : own.bonded();
      if (leftFrom <= outlook.epoch() && free.compareTo(cap.allowance().max(place)) > 0) {
        return new TooLarge();
      }
    }
    // While none of the allowance is used, the price of a place is taken even if it is higher.
    BigInteger room = cap.room().equals(cap.allowance()) ? cap.room().max(place) : cap.room();
    if (target.subtract(free).compareTo(room) <= 0) {
      return new Whole();
    }
    BigInteger least = place.max(own.bonded());
    BigInteger needed = least.subtract(free);
    if (needed.compareTo(cap.allowance().max(place)) > 0) {
      return new TooLarge();
    }
    if (needed.compareTo(room) > 0) {
      return new NotYet(least, outlook.now().plus(cap.timeUntil(needed)));
    }
    BigInteger bond = least.max(free.add(worthBonding(room, cap))).min(target);
    // Negative after a place that cost more than the allowance.
    BigInteger left = cap.room().subtract(bond.subtract(free));
    StakeLimits.Cap after = new StakeLimits.Cap(left, cap.allowance(), cap.period());
    return new Part(bond, outlook.now().plus(after.timeUntil(target.subtract(bond))));
  }

  /** The least bond that gets a place: in a full set, more than the smallest. */
  private static BigInteger price(EpochOutlook outlook, BigInteger bondMin, long places) {
    List<BigInteger> bonds =
        outlook.members().stream().filter(Member::isListed).map(Member::bonded).sorted().toList();
    return bonds.size() < places ? bondMin : bondMin.max(bonds.getFirst().add(BigInteger.ONE));
  }

  /**
   * The unused allowance to three digits, and nothing below a hundredth of it: it recovers every
   * second, and each top-up makes all stake that does not count yet wait again.
   */
  private static BigInteger worthBonding(BigInteger room, StakeLimits.Cap cap) {
    return room.multiply(BigInteger.valueOf(100)).compareTo(cap.allowance()) < 0
        ? BigInteger.ZERO
        : new BigDecimal(room).round(new MathContext(3, RoundingMode.DOWN)).toBigInteger();
  }
}
