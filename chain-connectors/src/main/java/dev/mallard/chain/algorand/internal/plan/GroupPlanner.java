package dev.mallard.chain.algorand.internal.plan;

import static dev.mallard.chain.algorand.internal.transactions.Group.BUDGET_PER_CALL;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.algod.PendingTransaction;
import dev.mallard.chain.algorand.internal.algod.Simulation;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.LogicSignature;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import org.apache.tuweni.bytes.Bytes32;

/**
 * Completes a group by simulation: declares its references, adds calls without effect (fillers) to
 * make space for references and to raise the opcode budget, and puts the whole fee on the payer.
 * The caller's transactions stay together and in order. If the payer sends none of the group's
 * transactions, it adds an empty payment to itself.
 *
 * <p>A plan fits the state of the last round. It does not account for groups in the pool.
 *
 * <p>A congested pool demands a fee of each transaction. The planner sets that fee on the payer's
 * transactions. If the first call comes from a logic signature with fixed arguments, the payer
 * sends that account its fee. A group with any other sender waits until the congestion ends.
 */
public final class GroupPlanner {
  /**
   * The highest fee of a planned group, and the most that a draft offers in a simulation: 1 ALGO,
   * which is several times the fee of a full group.
   */
  private static final long FEE_MAX = 1_000_000;

  private static final long ACCOUNT_BALANCE_MIN = 100_000;
  private static final int SIMULATIONS_MAX = 32;

  private static final String LOGIC_BUDGET = "logic signature budget";
  private static final String BUDGET_EXCEEDED = "dynamic cost budget exceeded";

  private final Algod algod;
  private final Signer payer;
  private final Optional<IntFunction<Transaction>> filler;

  /**
   * Creates a planner that adds no calls, for groups that have enough opcode budget and space for
   * references by themselves.
   */
  public GroupPlanner(Algod algod, Signer payer) {
    this(algod, payer, Optional.empty());
  }

  /**
   * Creates a planner that may add calls without effect, for more opcode budget and references.
   *
   * @param filler returns an application call that issues the given number of inner application
   *     calls, which may be zero, and has no other effect; its note is replaced
   */
  public GroupPlanner(Algod algod, Signer payer, IntFunction<Transaction> filler) {
    this(algod, payer, Optional.of(filler));
  }

  private GroupPlanner(Algod algod, Signer payer, Optional<IntFunction<Transaction>> filler) {
    this.algod = algod;
    this.payer = payer;
    this.filler = filler;
  }

  /**
   * Plans and sends the calls, waits for their block, and returns one result for each call.
   *
   * @throws AlgodException.Rejected if the calls fail
   */
  public List<ExecutedTransaction> execute(List<Transaction> calls) throws AlgodException {
    return execute(calls, Optional.empty());
  }

  /**
   * Executes the calls only on the network that has the given genesis hash, if one is given.
   *
   * @throws AlgodException.Rejected also if algod is on another network; nothing is signed then
   */
  public List<ExecutedTransaction> execute(List<Transaction> calls, Optional<Bytes32> genesisHash)
      throws AlgodException {
    TransactionParams params = algod.transactionParams();
    if (genesisHash.isPresent() && !genesisHash.get().equals(params.genesisHash())) {
      throw new AlgodException.Rejected(
          "algod at "
              + algod.name()
              + " is on another network: its genesis hash is "
              + params.genesisHash().toBase64String()
              + ", not "
              + genesisHash.get().toBase64String());
    }
    Plan.Ready plan = plan(calls, params).orThrow();
    return algod.sendAndWait(plan.signed()).stream()
        .skip(plan.firstCall())
        .limit(calls.size())
        .map(PendingTransaction::transaction)
        .toList();
  }

  public Plan plan(List<Transaction> calls) throws AlgodException {
    return plan(calls, algod.transactionParams());
  }

  /** Plans with the given parameters, such as a pinned genesis hash or a shorter validity. */
  public Plan plan(List<Transaction> calls, TransactionParams params) throws AlgodException {
    Plan built = build(calls, params);
    return built instanceof Plan.Ready ready
        ? new Plan.Ready(
            ready.group(),
            Optional.of(ready.signed()),
            ready.fee(),
            ready.firstCall(),
            ready.simulation())
        : built;
  }

  /** Like {@link #plan(List, TransactionParams)}, but signs nothing. */
  public Plan build(List<Transaction> calls, TransactionParams params) throws AlgodException {
    Draft draft = new Draft(calls, payer, filler, params, sponsoredDeposit(calls, params));
    long spendable = algod.account(payer.address()).spendable() - draft.payerBalanceNeeded();
    try {
      return complete(draft, Math.clamp(spendable, 0, FEE_MAX));
    } catch (AlgodException.Rejected e) {
      return new Plan.Failed(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns what the first call's sender lacks of its minimum balance, if the payer must send it
   * the fee of a congested pool. Returns empty if no such payment is needed.
   */
  private OptionalLong sponsoredDeposit(List<Transaction> calls, TransactionParams params)
      throws AlgodException {
    if (params.feePerByte() > 0
        && !calls.isEmpty()
        && calls.getFirst().sender() instanceof LogicSignature logic
        && logic.runsInSimulation()
        && !logic.address().equals(payer.address())) {
      return OptionalLong.of(
          Math.max(0, ACCOUNT_BALANCE_MIN - algod.account(logic.address()).amount()));
    }
    return OptionalLong.empty();
  }

  /**
   * Adds calls until the group's pooled budget covers its logic signatures, and returns whether it
   * added any.
   */
  private static boolean addLogicBudget(Draft draft, Group group, long measured)
      throws AlgodException.Rejected {
    long reserved =
        group.logicSignatures().stream().mapToLong(LogicSignature::reservedBudget).sum();
    return draft.growTo(
        Math.ceilDiv(measured + reserved, LogicSignature.BUDGET_PER_TRANSACTION), LOGIC_BUDGET);
  }

  private Plan complete(Draft draft, long affordableFee) throws AlgodException {
    draft.growTo(sizeForLogicArguments(draft.group(0)), "logic signature arguments");
    long budgetStep = 1;
    for (int i = 0; i < SIMULATIONS_MAX; i++) {
      Group unpaid = draft.group(0);
      long draftFee = Math.max(affordableFee, unpaid.minFee());
      Simulation relaxed = algod.simulate(draft.group(draftFee), Simulation.Mode.RELAXED);
      if (isOutOfLogicBudget(relaxed)) {
        addLogicSignatureBudget(draft);
        continue;
      }
      if (relaxed.failure().isPresent()) {
        return new Plan.Failed(relaxed.failure().get());
      }
      if (addWhatIsMissing(draft, unpaid, relaxed)) {
        continue;
      }
      List<ExecutedTransaction> inner = relaxed.innerTransactions();
      long fee = fee(draft, unpaid, inner.stream().mapToLong(ExecutedTransaction::feeUsage).sum());
      Group group = draft.group(fee);
      Simulation strict = algod.simulate(group, Simulation.Mode.STRICT);
      if (strict.failure().isEmpty()) {
        return new Plan.Ready(group, Optional.empty(), fee, draft.firstCall(), strict);
      }
      if (!isOutOfBudget(strict)) {
        return new Plan.Failed(strict.failure().get());
      }
      // The total opcode budget suffices, but a program runs out before its own inner calls have
      // added their part. So add budget ahead of it, in growing steps.
      draft.addBudget(
          Math.clamp(Group.INNER_TRANSACTIONS_MAX - inner.size(), 1, budgetStep), inner.size());
      budgetStep *= 2;
    }
    return new Plan.Failed(
        "the group's needs still change after " + SIMULATIONS_MAX + " simulations");
  }

  /**
   * Adds the first thing that the simulation shows to be missing: logic signature budget,
   * references or opcode budget. Returns whether the draft has changed.
   */
  private static boolean addWhatIsMissing(Draft draft, Group group, Simulation simulation)
      throws AlgodException.Rejected {
    if (addLogicBudget(draft, group, simulation.logicSignatureBudgetConsumed())) {
      return true;
    }
    if (!simulation.undeclared().isEmpty()) {
      draft.addReferences(simulation.undeclared());
      return true;
    }
    long spare = group.transactions().stream().mapToLong(Transaction::spareBudget).max().orElse(0);
    long missing = simulation.budgetConsumed() + spare - simulation.budgetAdded();
    draft.addBudget(Math.ceilDiv(missing, BUDGET_PER_CALL), simulation.innerTransactions().size());
    return missing > 0;
  }

  /**
   * Grows a draft whose logic signatures have run out of budget. A simulation cannot grant them
   * extra budget, so their cost is measured in a group that is padded to the largest size.
   */
  private void addLogicSignatureBudget(Draft draft) throws AlgodException {
    Draft largest = draft.withoutAdditions();
    largest.growTo(Group.SIZE_MAX, LOGIC_BUDGET);
    Group unpaid = largest.group(0);
    Simulation simulation = algod.simulate(largest.group(unpaid.minFee()), Simulation.Mode.RELAXED);
    if (isOutOfLogicBudget(simulation)) {
      throw new AlgodException.Rejected(simulation.failure().orElseThrow());
    }
    long size =
        Math.ceilDiv(
            simulation.logicSignatureBudgetConsumed(), LogicSignature.BUDGET_PER_TRANSACTION);
    draft.growTo(Math.max(size, draft.size() + 1L), LOGIC_BUDGET);
  }

  /**
   * Returns whether a logic signature ran out of budget. Logic signatures run before all
   * applications, so no application has consumed any budget then.
   */
  private static boolean isOutOfLogicBudget(Simulation simulation) {
    return simulation.budgetConsumed() == 0 && isOutOfBudget(simulation);
  }

  private static boolean isOutOfBudget(Simulation simulation) {
    return simulation.failure().filter(reason -> reason.contains(BUDGET_EXCEEDED)).isPresent();
  }

  /**
   * Returns how many transactions the group needs for its logic signatures' arguments, since each
   * transaction allows 1,000 bytes of them.
   */
  private static int sizeForLogicArguments(Group group) {
    int bytes = group.logicSignatures().stream().mapToInt(LogicSignature::argumentBytes).sum();
    return Math.ceilDiv(bytes, LogicSignature.BYTES_PER_TRANSACTION);
  }

  private static long fee(Draft draft, Group group, long innerUsage)
      throws AlgodException.Rejected {
    long pooled = Fees.microAlgos(group.feeUsage() + innerUsage, group.params().minFee());
    long fee = Math.max(pooled, draft.congestionFee(group));
    if (fee > FEE_MAX) {
      throw new AlgodException.Rejected(
          "the fee of " + Fees.format(fee) + " exceeds the limit of 1 ALGO");
    }
    return fee;
  }
}
