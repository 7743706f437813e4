package dev.mallard.evm.client;

import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.family.chain.Plan;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * An ordered list of steps on one chain that one account pays for.
 *
 * @param value the wei that the steps transfer in total, excluding gas
 */
public record TransactionPlan(Wallet payer, BigInteger value, List<Step> steps) implements Plan {
  public TransactionPlan {
    steps = List.copyOf(steps);
  }

  /** Returns this plan with one more effect of its last step that cannot be undone. */
  public TransactionPlan permanent(String effect) {
    List<Step> marked = new ArrayList<>(steps);
    marked.add(marked.removeLast().permanent(effect));
    return new TransactionPlan(payer, value, marked);
  }

  /** Returns the chain to which the transactions are sent. */
  public ChainClient chain() {
    return payer.chain();
  }

  @Override
  public List<String> descriptions() {
    return steps.stream().map(Step::description).toList();
  }

  @Override
  public List<String> permanentEffects() {
    return steps.stream().flatMap(step -> step.permanentEffects().stream()).distinct().toList();
  }

  @Override
  public Estimate estimate() throws IOException {
    BigInteger balance = chain().balance(payer.signer().address().toHex());
    return new Estimate(
        Long.toString(chain().chainId()),
        payer.address(),
        value,
        cost(balance).subtract(value),
        balance,
        chain().currency());
  }

  @Override
  public void run(Consumer<String> progress) throws IOException {
    chain().reportTo(progress);
    execute(step -> progress.accept("done: " + step.description()));
  }

  @Override
  public boolean blocksPayer(IOException failure) {
    return failure instanceof UnconfirmedException;
  }

  @Override
  public TransactionPlan remaining() throws IOException {
    List<Step> remaining = new ArrayList<>();
    for (Step step : steps) {
      if (!step.isDone().holds()) {
        remaining.add(step);
      }
    }
    return new TransactionPlan(payer, remaining.isEmpty() ? BigInteger.ZERO : value, remaining);
  }

  /**
   * Estimates the cost of all steps in wei: their gas at the maximum fee that a transaction would
   * currently offer, plus {@link #value}. A minimum price that only a replacement pays counts if
   * the balance covers it. It may be just another sender's price, which must not block a command.
   */
  private BigInteger cost(BigInteger balance) throws IOException {
    BigInteger gas = BigInteger.valueOf(steps.stream().mapToLong(Step::gas).sum());
    BigInteger withMinimum = chain().feePerGasWithMinimum().multiply(gas).add(value);
    return withMinimum.compareTo(balance) <= 0
        ? withMinimum
        : chain().feePerGas().multiply(gas).add(value);
  }

  /**
   * Executes the steps in order.
   *
   * @param progress receives each step once it is complete
   * @throws UnconfirmedException if a step's transaction may still be mined
   * @throws IOException if a step fails; the message names it, and the steps before it need not be
   *     repeated
   */
  public void execute(Consumer<Step> progress) throws IOException {
    for (Step step : steps) {
      try {
        step.task().execute();
      } catch (UnconfirmedException pending) {
        throw pending; // It may still be mined; reporting a failure could make the user pay twice.
      } catch (IOException failure) {
        throw new IOException(
            "could not " + step.description() + ": " + failure.getMessage(), failure);
      }
      progress.accept(step);
    }
  }
}
