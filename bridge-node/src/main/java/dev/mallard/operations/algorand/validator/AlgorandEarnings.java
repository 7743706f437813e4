package dev.mallard.operations.algorand.validator;

import static dev.mallard.operations.algorand.client.AlgorandAccounts.algo;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/**
 * The fees that the Outbox application holds for a validator of another chain ([DLV-4]). It keeps
 * one balance for each key, which is reported under the newest epoch.
 */
public record AlgorandEarnings(AlgorandChain chain, RsmId validatorChain, BridgeAddress key) {
  /**
   * The transactions that claiming fees pays for: the call, its inner call and payment, and a call
   * that adds references or opcode budget.
   */
  private static final int CLAIM_TRANSACTIONS = 4;

  /** Returns the fees of each epoch in {@code first..last} in which the key has any, in order. */
  public List<EpochFees> read(long first, long last) throws IOException {
    EpochFees fees = current();
    if (fees.epoch() < first || fees.epoch() > last) {
      throw setChanged();
    }
    return fees.due().signum() > 0 || fees.paid().signum() > 0 ? List.of(fees) : List.of();
  }

  private EpochFees current() throws IOException {
    BridgeReader reader = chain.reader();
    SourceBox source =
        reader
            .source(validatorChain)
            .orElseThrow(
                () -> new IOException("it is not connected to " + chainLabel(validatorChain)))
            .value();
    long shared = reader.stream(validatorChain).map(box -> box.value().shared()).orElse(0L);
    List<Long> paidShares = reader.paidShares(validatorChain);
    long deliveries = reader.deliveryFees(validatorChain, key);
    // Read the validator set last. If it is still the same, the shares that were read above belong
    // to it.
    StakeTable table =
        reader.trustedTable(validatorChain, source).orElseThrow(this::setChanged).table();
    if (paidShares.size() < table.size()) {
      throw new IOException("algod returned an incomplete record of the paid fees");
    }
    return fees(table, key, shared, paidShares, deliveries);
  }

  /**
   * Computes a key's fees as the application's {@code pay_validator} does.
   *
   * @param paidShares how much of the fees that are shared by stake each validator has been paid,
   *     in the set's order
   */
  static EpochFees fees(
      StakeTable table, BridgeAddress key, long shared, List<Long> paidShares, long deliveries) {
    int row = table.indexOf(key).orElse(-1);
    BigInteger stake = row < 0 ? BigInteger.ZERO : table.stakeOf(row).units();
    BigInteger share = BigInteger.valueOf(shared).multiply(stake).divide(table.total().units());
    BigInteger paid = BigInteger.valueOf(row < 0 ? 0 : paidShares.get(row));
    BigInteger unpaid = BigInteger.valueOf(deliveries);
    return new EpochFees(
        table.epoch().number(),
        row,
        share,
        paid,
        unpaid,
        share.subtract(paid).max(BigInteger.ZERO).add(unpaid));
  }

  private IOException setChanged() {
    return new IOException(
        "it has just adopted another validator set of "
            + chainLabel(validatorChain)
            + ": try again");
  }

  /** Estimates the cost of claiming one epoch's fees, in the smallest unit. */
  public static BigInteger claimCost(AlgorandChain chain) throws IOException {
    return BigInteger.valueOf(CLAIM_TRANSACTIONS * chain.params().minFee());
  }

  /** Plans to pay the epochs' fees to the bridge key's account, at the expense of {@code payer}. */
  public Plan planClaim(AlgorandWallet payer, List<EpochFees> epochs) throws IOException {
    Address payee = BridgeKeyAccount.address(key);
    long due = epochs.stream().mapToLong(fees -> fees.due().longValue()).sum();
    if (chain.reader().account(payee).amount() + due < Deposits.ACCOUNT) {
      throw new IOException(
          ("account " + payee + " is empty, and cannot receive less than ")
              + algo(Deposits.ACCOUNT)
              + ": send it that with `mallard key send`, or wait until as much is due");
    }
    Step.Check isPaid = () -> current().due().signum() == 0;
    Transaction call = chain.apps().inbox().payFees(payer.signer(), validatorChain, key);
    Step claim =
        new Step(
            "claim the fees of " + key.toHex() + " for " + payee,
            claimCost(chain).longValue(),
            isPaid,
            // Another account may have claimed the fees since the plan was shown.
            payer.group(chain.apps(), List.of(call)).unless(isPaid));
    return payer.plan(chain.id().toString(), List.of(claim));
  }
}
