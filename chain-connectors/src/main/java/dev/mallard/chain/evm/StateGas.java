package dev.mallard.chain.evm;

/**
 * The gas that an EVM chain charges for new state. A hard fork can change it: Amsterdam multiplies
 * it by five or more (EIP-8037).
 *
 * @param slot the gas of writing to an empty storage slot that the transaction has not read
 * @param account the gas of creating a contract without code, which is more than a payment to a new
 *     account adds
 * @param codeByte the gas of each byte of a new contract's code
 */
public record StateGas(long slot, long account, long codeByte) {
  /** The costs from Berlin to Osaka, for which the contracts' own gas constants were chosen. */
  public static final StateGas PRAGUE = new StateGas(22_100, 32_000, 200);

  /**
   * The most gas that a transaction can spend on execution since Osaka (EIP-7825). Amsterdam allows
   * a higher gas limit. The excess is a reservoir for new state, which all inner calls share
   * regardless of their own gas limits.
   */
  public static final long EXECUTION_GAS_MAX = 1 << 24;

  /** The base cost of a transaction, and the most that a payment to an existing account costs. */
  public static final long TRANSACTION_GAS = 21_000;

  /** Returns costs in which each value is the higher of this record's and {@code other}'s. */
  public StateGas max(StateGas other) {
    return new StateGas(
        Math.max(slot, other.slot),
        Math.max(account, other.account),
        Math.max(codeByte, other.codeByte));
  }

  /**
   * Converts a call's gas at {@link #PRAGUE}'s costs into an upper bound at these costs, by
   * assuming that all but the base cost is spent on new storage slots. It is too low for a call
   * that creates a contract.
   */
  public long reprice(long pragueGas) {
    long execution = Math.max(0, pragueGas - TRANSACTION_GAS);
    return pragueGas - execution + Math.ceilDiv(execution * slot, PRAGUE.slot);
  }

  /** Returns whether any cost is higher than in {@link #PRAGUE}. */
  public boolean isRepriced() {
    return !max(PRAGUE).equals(PRAGUE);
  }
}
