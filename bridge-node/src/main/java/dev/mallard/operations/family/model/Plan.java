package dev.mallard.operations.family.model;

import dev.mallard.chain.PendingException;
import dev.mallard.operations.family.chain.Currency;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The steps that one account is about to take on one chain. It is a value, which the executor
 * shows, and then sends or exports.
 *
 * @param value the amount that the plan transfers while any step remains, besides {@link Step#sent}
 * @param preparations run after the user's confirmation, and before the first step
 */
public record Plan(
    Payer payer,
    BigInteger value,
    List<Step> steps,
    List<Preparation> preparations,
    Handling handling) {
  public Plan {
    steps = List.copyOf(steps);
    preparations = List.copyOf(preparations);
  }

  /** Creates an ordinary plan without preparations. */
  public Plan(Payer payer, BigInteger value, List<Step> steps) {
    this(payer, value, steps, List.of(), Handling.ORDINARY);
  }

  /** How the executor treats a plan's transactions. Each constant includes the one before it. */
  public enum Handling {
    ORDINARY,
    /**
     * Every step counts as {@linkplain Step#isGuarded guarded}: a repeated command checks and plans
     * it again before it sends anything.
     */
    GUARDED,
    /**
     * The transactions replace the account's pending ones, as those of {@code mallard pause} do.
     * They must do no harm if they execute twice.
     */
    URGENT
  }

  /** The account that pays for a plan. */
  public interface Payer {
    /** Returns what a step costs on the payer's chain now, in the family's unit. */
    default long cost(Step step) throws IOException {
      return step.cost();
    }

    /**
     * Returns the cost to budget for a step that will run later, when the chain's scheduled hard
     * forks may have changed how much gas it uses. {@code usualCost} is the step's usual cost, as
     * in {@link Step#cost}.
     */
    default long reserve(long usualCost) throws IOException {
      return usualCost;
    }

    /** Prices a {@link Plan#cost}, and reads the account's balance. */
    Estimate estimate(BigInteger cost, BigInteger sent) throws IOException;

    /** Returns the exception to report for a step's failure. */
    IOException explain(Step step, IOException failure);
  }

  /**
   * An action that runs before any step is sent, such as checking a chain or writing a file. It
   * sends nothing, and throws to prevent what follows.
   */
  @FunctionalInterface
  public interface Preparation {
    void run() throws IOException;
  }

  /** Returns this plan with other steps. */
  public Plan with(List<Step> changed) {
    return new Plan(payer, value, changed, preparations, handling);
  }

  /** Returns this plan with the stricter of its own {@link Handling} and the given one. */
  public Plan handled(Handling least) {
    Handling stricter = least.compareTo(handling) > 0 ? least : handling;
    return new Plan(payer, value, steps, preparations, stricter);
  }

  /**
   * Returns this plan with a preparation that runs before the existing ones. The result is at least
   * {@link Handling#GUARDED}, so a repeated command checks and plans each step again before it
   * sends anything.
   */
  public Plan after(Preparation first) {
    List<Preparation> all = Stream.concat(Stream.of(first), preparations.stream()).toList();
    return new Plan(payer, value, steps, all, handling).handled(Handling.GUARDED);
  }

  /** Appends a plan of the same account, whose balance must then cover both before either runs. */
  public Plan and(Plan next) {
    List<Step> both = Stream.concat(steps.stream(), next.steps.stream()).toList();
    List<Preparation> all =
        Stream.concat(preparations.stream(), next.preparations.stream()).toList();
    return new Plan(payer, value.add(next.value), both, all, handling).handled(next.handling);
  }

  /** Returns this plan with one more effect of its last step that cannot be undone. */
  public Plan permanent(String effect) {
    List<Step> marked = new ArrayList<>(steps);
    marked.add(marked.removeLast().permanent(effect));
    return with(marked);
  }

  /** Returns a plan with only the steps that are not yet complete on chain. */
  public Plan remaining() throws IOException {
    List<Step> remaining = new ArrayList<>();
    for (Step step : steps) {
      if (!step.isDone().holds()) {
        remaining.add(step);
      }
    }
    BigInteger left = remaining.isEmpty() ? BigInteger.ZERO : value;
    return new Plan(payer, left, remaining, preparations, handling);
  }

  /** Describes each step in the imperative, as in "deploy the Outbox". */
  public List<String> descriptions() {
    return steps.stream().map(Step::description).toList();
  }

  /** Describes the steps' effects that cannot be undone, each as a clause without a full stop. */
  public List<String> permanentEffects() {
    return steps.stream().flatMap(step -> step.permanentEffects().stream()).distinct().toList();
  }

  /**
   * Estimates the cost of all steps, in the family's unit.
   *
   * @throws Refusal if a step can never run on the chain
   */
  public long cost() throws IOException {
    long total = 0;
    for (Step step : steps) {
      total += payer.cost(step);
    }
    return total;
  }

  /** Prices {@link #cost}, and reads the payer's balance. */
  public Estimate estimate() throws IOException {
    return payer.estimate(
        BigInteger.valueOf(cost()), steps.stream().map(Step::sent).reduce(value, BigInteger::add));
  }

  /**
   * Returns whether a failure of this plan has left a transaction pending, behind which the payer's
   * later transactions would have to wait.
   */
  public boolean blocksPayer(IOException failure) {
    return failure instanceof PendingException;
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
  public record Estimate(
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
