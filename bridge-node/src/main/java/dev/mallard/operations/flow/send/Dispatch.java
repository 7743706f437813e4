package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Work;
import java.io.IOException;
import java.util.Optional;

/**
 * The family-specific part of sending one planned transaction, which the {@link Executor} calls to
 * build it and to decide on further attempts. A dispatch itself signs and sends nothing.
 *
 * @param <U> the family's unsigned transaction
 * @param <R> the result that the transaction's step receives
 */
public interface Dispatch<U, R> {
  /** A planned transaction that the executor can send. */
  interface Sendable<R> extends Work.PlannedTransaction<R> {
    /**
     * Begins to submit the transaction.
     *
     * @param isLabelled whether its step has a label, which identifies an action that must happen
     *     once. The transaction is then distinct from any other with the same content
     * @param urgent the source of the run's nonces, if the run must send ahead of the account's
     *     pending transactions
     */
    Dispatch<?, R> dispatch(boolean isLabelled, Optional<UrgentNonces> urgent);
  }

  /** Returns the port for the next attempt. */
  TransactionPort<U> port();

  /** Simulates and builds the transaction. Returns empty if its step must be skipped. */
  Optional<U> build() throws IOException;

  /** Returns why {@link #build} has returned empty. */
  default String whySkipped() {
    throw new IllegalStateException("this transaction is never skipped");
  }

  /** Returns whether further transactions may follow this one in an exported file. */
  default boolean leavesFileOpen() {
    return false;
  }

  /**
   * Decides what follows a failed attempt, and throws if that is a failure of the step.
   *
   * @param attempt counts from 1
   * @return true for another attempt, or false if another transaction has done the work
   */
  boolean mustRetry(IOException failure, int attempt) throws IOException;

  /** Returns the result of the transaction that a block includes. Fails if it has reverted. */
  R result(String id) throws IOException;

  /**
   * Returns the means to replace the account's pending transactions, if this transaction is urgent
   * and can do that.
   */
  default Optional<Overtaking<U>> overtaking() {
    return Optional.empty();
  }

  /** Lets an urgent transaction take the nonce of a pending one. */
  interface Overtaking<U> {
    /** Gives the next attempt this nonce. */
    void take(UrgentNonces.Choice choice);

    /**
     * Returns the port with which to send this transaction behind the account's pending one, if the
     * failure means that the pending transaction could not be outbid.
     */
    Optional<TransactionPort<U>> portBehind(IOException failure);

    /** Gives the next attempt the nonce that follows the pending transactions. */
    void queueBehind() throws IOException;
  }
}
