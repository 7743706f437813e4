package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * The rate limit capacity that is proposed if the user chooses none. No chain knows a token's
 * price, so the capacity is 1 % of the token's supply, or 1,000 tokens if the supply is unknown or
 * below 100 of its smallest units. For a native token it is 10 % of its chain's stake, but at least
 * 1,000 tokens. The capacity is rounded down to one significant digit, so that council members who
 * compute it at different times usually get the same value.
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

  /**
   * Computes a token's default rate limit capacity from the state of the token's origin chain.
   * Address zero is the native token.
   */
  static DefaultLimit read(DeployedChain origin, BridgeAddress token, int decimals)
      throws IOException {
    return token.equals(BridgeAddress.ZERO)
        ? ofStake(stake(origin), decimals)
        : ofSupply(supply(origin, token), decimals);
  }

  static DefaultLimit ofSupply(BigInteger supply, int decimals) {
    return supply.compareTo(SUPPLY_PARTS) < 0
        ? new DefaultLimit(fallback(decimals), "the default for a token without a known supply")
        : new DefaultLimit(
            round(supply.divide(SUPPLY_PARTS)), "the default: about 1 % of its supply");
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

  /** Returns the token's total supply, or zero if the token does not report it. */
  private static BigInteger supply(DeployedChain origin, BridgeAddress token) throws IOException {
    Bytes response =
        Erc20Metadata.callRaw(origin.chain(), token, origin.token(token).totalSupply());
    return response.size() < Hash32.HASH_BYTES
        ? BigInteger.ZERO
        : response.slice(0, Hash32.HASH_BYTES).toUnsignedBigInteger();
  }

  private static BigInteger stake(DeployedChain origin) throws IOException {
    StakeRegistry registry = origin.registry();
    BigInteger epoch = callView(registry.epoch());
    List<StakeRegistry.Validator> set =
        epoch.signum() == 0 ? List.of() : callView(registry.table(epoch)).component1();
    return set.stream().map(validator -> validator.stake).reduce(BigInteger.ZERO, BigInteger::add);
  }
}
