package dev.mallard.evm.client;

import dev.mallard.chain.evm.UnconfirmedException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Steps on one chain that one account pays for, in order.
 *
 * @param value wei that go with them, beside the gas
 */
public record TransactionPlan(Wallet payer, BigInteger value, List<Step> steps) {
  public TransactionPlan {
    steps = List.copyOf(steps);
  }

  /** Where they are sent. */
  public ChainClient chain() {
    return payer.chain();
  }

  /** The steps that no earlier run has done. */
  public TransactionPlan open() throws IOException {
    List<Step> open = new ArrayList<>();
    for (Step step : steps) {
      if (!step.isDone().holds()) {
        open.add(step);
      }
    }
    return new TransactionPlan(payer, open.isEmpty() ? BigInteger.ZERO : value, open);
  }

  /** What all steps take at the chain's present price, in wei, with their value. */
  public BigInteger cost() throws IOException {
    long gas = steps.stream().mapToLong(Step::gas).sum();
    return chain().feePerGas().multiply(BigInteger.valueOf(gas)).add(value);
  }

  /**
   * Does one after the other.
   *
   * @param progress hears of each that is done
   * @throws IOException naming the step that failed; those before it need not be done again
   */
  public void carryOut(Consumer<Step> progress) throws IOException {
    for (Step step : steps) {
      try {
        step.act().carryOut();
      } catch (UnconfirmedException pending) {
        throw pending; // "could not" would invite a second payment
      } catch (IOException failure) {
        throw new IOException("could not " + step.what() + ": " + failure.getMessage(), failure);
      }
      progress.accept(step);
    }
  }
}
