package dev.mallard.bridge.flow.register;

import dev.mallard.bridge.family.RegistryPort;
import dev.mallard.bridge.family.model.token.TokenSupply;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;

/**
 * The rate limit capacity that is proposed if the user chooses none. No chain knows a token's
 * price, so the capacity is 1 % of the token's supply, or 1,000 tokens if the supply is unknown or
 * below 100 of its smallest units, but at most 1 % of a fixed total. For a native token it is 10 %
 * of its chain's stake, but at least 1,000 tokens. The capacity is rounded down to one significant
 * digit, so that council members who compute it at different times usually get the same value.
 *
 * @param capacity the capacity, in the token's smallest unit
 * @param basis a text for the user that explains how the capacity was chosen
 */
record DefaultLimit(BigInteger capacity, String basis) {
  private static final BigInteger SUPPLY_PARTS = BigInteger.valueOf(100);
  private static final BigInteger STAKE_PARTS = BigInteger.TEN;
  private static final BigInteger FALLBACK_TOKENS = BigInteger.valueOf(1_000);

  /**
   * The largest default capacity: the highest power of ten that fits the TokenBridge's 128-bit
   * capacity field.
   */
  private static final BigInteger CAPACITY_MAX = BigInteger.TEN.pow(38);

  private static final MathContext ONE_DIGIT = new MathContext(1, RoundingMode.DOWN);

  /** Computes a token's default capacity from the state of its origin chain. */
  static DefaultLimit read(BridgedAsset asset) throws IOException {
    return asset.id().isNative()
        ? ofStake(stake(asset.origin().deployment().registry()), asset.decimals())
        : ofSupply(asset.supply(), asset.decimals());
  }

  /** Returns the stake of the current validator set, or zero before the first epoch. */
  private static BigInteger stake(RegistryPort registry) throws IOException {
    return registry
        .validatorSet(registry.epoch())
        .map(set -> set.table().total().units())
        .orElse(BigInteger.ZERO);
  }

  static DefaultLimit ofSupply(TokenSupply supply, int decimals) {
    if (supply.circulating().compareTo(SUPPLY_PARTS) >= 0) {
      return new DefaultLimit(
          round(supply.circulating().divide(SUPPLY_PARTS)), "the default: about 1 % of its supply");
    }
    return supply
        .cap()
        .map(total -> round(total.divide(SUPPLY_PARTS)).max(BigInteger.ONE))
        .filter(share -> share.compareTo(fallback(decimals)) < 0)
        .map(share -> new DefaultLimit(share, "the default: about 1 % of its total"))
        .orElseGet(() ->
            new DefaultLimit(fallback(decimals), "the default for a token without a known supply"));
  }

  static DefaultLimit ofStake(BigInteger stake, int decimals) {
    BigInteger share = round(stake.divide(STAKE_PARTS));
    return share.compareTo(fallback(decimals)) <= 0
        ? new DefaultLimit(fallback(decimals), "the default for a native token")
        : new DefaultLimit(share, "the default: about 10 % of its chain's stake");
  }

  /**
   * Returns this capacity, followed by the next lower and the next higher number with one
   * significant digit. An open council proposal may hold one of those, because the supply or stake
   * from which the capacity is computed can change during the vote.
   */
  List<BigInteger> withNeighbours() {
    BigInteger step = BigInteger.TEN.pow(capacity.toString().length() - 1);
    return List.of(
        capacity,
        round(capacity.subtract(BigInteger.ONE)).max(BigInteger.ONE),
        round(capacity.add(step)));
  }

  private static BigInteger fallback(int decimals) {
    return round(FALLBACK_TOKENS.multiply(BigInteger.TEN.pow(decimals)));
  }

  private static BigInteger round(BigInteger units) {
    return new BigDecimal(units).round(ONE_DIGIT).toBigInteger().min(CAPACITY_MAX);
  }
}
