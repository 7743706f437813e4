package dev.mallard.testnet.localnet.state;

import java.math.BigInteger;
import java.util.List;

/** The limits on the number and stakes of validators in local chains. */
final class LocalStakeLimits {
  /**
   * The maximum number of validators of a BFT or CometBFT chain. Each chain node takes 200 MiB of
   * memory, and 5 % of a core when idle.
   */
  private static final int VALIDATORS_MAX = 10;

  /** CometBFT's limit on the total voting power. */
  private static final BigInteger TOTAL_POWER_MAX = BigInteger.valueOf(Long.MAX_VALUE / 8);

  /**
   * The maximum initial power of a CometBFT validator. It is half of the limit in the chain's
   * application, which leaves room to raise a validator's power later.
   */
  private static final BigInteger VALIDATOR_POWER_MAX = BigInteger.TWO.pow(39);

  /** The largest initial bond in ALGO. One account pays all bonds, and later increases too. */
  private static final BigInteger ALGO_MAX = BigInteger.valueOf(1_000_000);

  private LocalStakeLimits() {}

  /**
   * Checks that a local BFT chain can have these stakes.
   *
   * @throws IllegalArgumentException if it cannot; the message states the limit
   */
  static void checkBft(List<BigInteger> stakes) {
    if (stakes.size() > VALIDATORS_MAX) {
      throw new IllegalArgumentException(
          "--stakes: "
              + stakes.size()
              + " validators of a BFT chain are too many for one machine, as each runs a chain node"
              + " and a bridge node; give at most "
              + VALIDATORS_MAX
              + ", or use --chains evm");
    }
    BigInteger total = stakes.stream().reduce(BigInteger.ZERO, BigInteger::add);
    if (total.compareTo(TOTAL_POWER_MAX) > 0) {
      throw new IllegalArgumentException(
          "--stakes: "
              + total
              + " in total exceeds the voting power limit of a BFT chain; give smaller stakes, "
              + TOTAL_POWER_MAX
              + " in total at most, or use --chains evm");
    }
  }

  /**
   * Checks that a local CometBFT chain can have these stakes.
   *
   * @throws IllegalArgumentException if it cannot; the message states the limits
   */
  static void checkComet(List<BigInteger> stakes) {
    if (stakes.size() > VALIDATORS_MAX
        || stakes.stream().anyMatch(stake -> stake.compareTo(VALIDATOR_POWER_MAX) > 0)) {
      throw new IllegalArgumentException(
          ("--stakes: a cometbft chain has at most " + VALIDATORS_MAX)
              + (" validators, each with a stake of at most " + VALIDATOR_POWER_MAX));
    }
  }

  /**
   * Checks that a local Besu chain can have these stakes.
   *
   * @throws IllegalArgumentException if it cannot; the message gives the valid stakes
   */
  static void checkBesu(List<BigInteger> stakes) {
    if (!StakeSpec.text(stakes).equals(StakeSpec.BESU)) {
      throw new IllegalArgumentException(
          "--stakes: a besu chain has four validators of equal weight; write "
              + StakeSpec.BESU
              + " for it");
    }
  }

  /**
   * Checks that a local Algorand chain can have these stakes.
   *
   * @throws IllegalArgumentException if it cannot; the message states the limit
   */
  static void checkAlgorand(List<BigInteger> stakes) {
    if (stakes.stream().anyMatch(stake -> stake.compareTo(ALGO_MAX) > 0)) {
      throw new IllegalArgumentException(
          "--stakes: a validator of an algorand chain bonds at most " + ALGO_MAX + " ALGO");
    }
  }
}
