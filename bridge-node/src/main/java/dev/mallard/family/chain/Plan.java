package dev.mallard.family.chain;

import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;

/** The steps that one account is about to take on one chain. Commands show them before they run. */
public interface Plan {
  /** Returns a plan with only the steps that are not yet complete on chain. */
  Plan remaining() throws IOException;

  /** Describes each step in the imperative, as in "deploy the Outbox". */
  List<String> descriptions();

  /** Describes the steps' effects that cannot be undone, each as a clause without a full stop. */
  List<String> permanentEffects();

  /** Estimates the cost of all steps, and reads the payer's balance. */
  Estimate estimate() throws IOException;

  /**
   * Executes the steps in order.
   *
   * @param progress receives a line for each completed step, and during long waits
   */
  void run(Consumer<String> progress) throws IOException;

  /**
   * Returns whether a failure of {@link #run} has left a transaction for which the payer's later
   * ones would wait.
   */
  default boolean blocksPayer(IOException failure) {
    return false;
  }

  /**
   * A plan's cost and its payer's spendable balance, in the currency's smallest unit.
   *
   * @param chain the chain's id, or its network's name if it has no id yet
   * @param payer the account in the chain's notation
   * @param sent the exact amount that the steps transfer
   * @param fees an estimate of the network's charges: gas, or transaction fees and storage deposits
   * @param mayIncludeDeposits whether the chain charges deposits or minimum balances
   */
  record Estimate(
      String chain,
      String payer,
      BigInteger sent,
      BigInteger fees,
      BigInteger balance,
      Currency currency,
      boolean mayIncludeDeposits) {
    /** Creates an estimate for a chain that has no deposits. */
    public Estimate(
        String chain,
        String payer,
        BigInteger sent,
        BigInteger fees,
        BigInteger balance,
        Currency currency) {
      this(chain, payer, sent, fees, balance, currency, false);
    }

    /** Returns the balance that the payer needs. */
    public BigInteger cost() {
      return sent.add(fees);
    }
  }
}
