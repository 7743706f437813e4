package dev.mallard.operations.family.model;

import dev.mallard.chain.PendingException;
import java.io.IOException;
import java.util.List;

/**
 * What a {@link Step} sends. It is usually one {@link PlannedTransaction}. The other forms add a
 * check, receive a result, or plan a transaction that depends on an earlier one. Their functions
 * read chains and write files, but never send: the executor does that.
 */
public sealed interface Work {
  /** Returns the means to ask the chain what this would cost now. */
  Step.Cost cost();

  /**
   * A family's description of a transaction, without a nonce, fees or a validity window.
   *
   * @param <R> its result, such as a receipt
   */
  non-sealed interface PlannedTransaction<R> extends Work {
    /**
     * Returns this transaction with a handler that receives its result. If it is exported for
     * offline signing, it is the last one in its file, because its result is not known yet.
     */
    default Work then(Handler<R> handler) {
      return new WithResult<>(this, handler);
    }
  }

  /** A transaction, and the receiver of its result. */
  record WithResult<R>(PlannedTransaction<R> transaction, Handler<R> handler) implements Work {
    @Override
    public Step.Cost cost() {
      return transaction.cost();
    }
  }

  /** Work that is sent only if {@code isNeeded} holds when the executor reaches it. */
  record Checked(Step.Check isNeeded, Work work) implements Work {
    @Override
    public Step.Cost cost() {
      return work.cost();
    }
  }

  /**
   * Work that begins once an account's pending transactions are mined, including those that this
   * machine has no record of. A payment that follows from the mined state would otherwise repeat
   * one of them.
   */
  record AfterPending(Plan.Payer account, Work work) implements Work {
    @Override
    public Step.Cost cost() {
      return work.cost();
    }
  }

  /** Work that is planned when its turn comes, from the chain's state at that time. */
  record Deferred(Planning planning, Step.Cost cost) implements Work {}

  /** Parts that are done in order. Only the first one's cost can be known in advance. */
  record Sequence(List<Work> parts) implements Work {
    public Sequence {
      parts = List.copyOf(parts);
    }

    @Override
    public Step.Cost cost() {
      return parts.isEmpty() ? Step.Cost.UNKNOWN : parts.getFirst().cost();
    }
  }

  /** Work that is followed by {@code next} if it succeeds, and otherwise by its recovery. */
  record Attempt(Work work, Work next, Recovery recovery) implements Work {
    @Override
    public Step.Cost cost() {
      return work.cost();
    }
  }

  /** Receives the result of an executed transaction. */
  @FunctionalInterface
  interface Handler<R> {
    void accept(R result) throws IOException;
  }

  /** Reads a chain, and returns what to send. */
  @FunctionalInterface
  interface Planning {
    Work plan() throws IOException;
  }

  /** Returns the work that follows a failure, or throws the failure to report. */
  @FunctionalInterface
  interface Recovery {
    Work after(IOException failure) throws IOException;
  }

  /** Returns work that sends nothing. */
  static Work none() {
    return inOrder();
  }

  static Work inOrder(Work... parts) {
    return new Sequence(List.of(parts));
  }

  /** Returns {@link Deferred} work whose cost the chain cannot estimate in advance. */
  static Work later(Planning planning) {
    return new Deferred(planning, Step.Cost.UNKNOWN);
  }

  /**
   * Returns this work with a condition: the executor skips it if {@code isDone} holds just before
   * it would be sent.
   */
  default Work unless(Step.Check isDone) {
    return new Checked(() -> !isDone.holds(), this);
  }

  /** Returns this work with a check that runs just before it, and throws to prevent it. */
  default Work after(Plan.Preparation check) {
    return unless(() -> {
      check.run();
      return false;
    });
  }

  default Work orElse(Recovery recovery) {
    return new Attempt(this, none(), recovery);
  }

  /**
   * Returns this work, whose failure is ignored if {@code isDoneByOther} shows that another account
   * has completed the step. A {@link PendingException} is never ignored, because the transaction
   * may still be mined.
   */
  default Work unlessPreempted(Step.Check isDoneByOther) {
    return orElse(failure -> {
      if (failure instanceof PendingException || !isDoneByOther.holds()) {
        throw failure;
      }
      return none();
    });
  }
}
