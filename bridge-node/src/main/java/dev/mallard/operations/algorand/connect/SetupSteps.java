package dev.mallard.operations.algorand.connect;

import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import java.util.List;

/** Builds the steps by which an administrator connects an Algorand network. */
public record SetupSteps(AlgorandChain chain, AlgorandWallet wallet) {
  /**
   * An estimate of a group's fees in microALGO, including the calls that add opcode budget for the
   * largest validator set.
   */
  private static final long GROUP_FEES = 50_000;

  /** Returns a step that sends the calls as one group, with a deposit in microALGO. */
  public Step step(String description, long deposit, Step.Check isDone, List<Transaction> calls) {
    return new Step(description, deposit + GROUP_FEES, isDone, wallet.group(chain.apps(), calls));
  }

  public Plan plan(List<Step> steps) {
    return wallet.plan(chain.id().toString(), steps);
  }
}
