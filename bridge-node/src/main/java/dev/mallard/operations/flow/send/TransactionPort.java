package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Plan;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Signs, sends and looks up the transactions of one account on one chain.
 *
 * @param <U> the family's unsigned transaction
 */
public interface TransactionPort<U> {
  /** Identifies the account and its network. */
  Sender sender();

  /** Returns whether the account may send without a record, as those of test networks do. */
  boolean maySendUnrecorded();

  /**
   * Checks that the account may send without a record.
   *
   * @throws IllegalStateException if it may not
   */
  default void requireMaySendUnrecorded() {
    if (!maySendUnrecorded()) {
      throw new IllegalStateException(
          "account "
              + sender().address()
              + " must not send without a record: give its plan to an Executor,"
              + " or open a test network's wallet with an UnrecordedKey");
    }
  }

  /** Sets the receiver of progress lines, such as those of long waits. */
  void reportTo(Consumer<String> progress);

  /** Returns this port for an urgent run, whose transactions outbid pending ones. */
  default TransactionPort<U> urgently(UrgentNonces nonces) {
    return this;
  }

  /**
   * Waits until the account's pending transactions are mined. Its next transaction then conflicts
   * with any that another program sends meanwhile. Does nothing on a chain without nonces.
   */
  default void awaitPending() throws IOException {}

  /**
   * Returns the port that exports unsigned transactions to a file, if the account has no signer.
   */
  default Optional<ExportPort<U>> exporter() {
    return Optional.empty();
  }

  /**
   * Returns the port that finds the account's exported transactions on chain, even if this run can
   * sign for the account.
   */
  default Optional<ExportPort<U>> exportedFiles() {
    return exporter();
  }

  /**
   * Signs a transaction, and sends nothing.
   *
   * @param earlier a transaction that may still execute. If possible, the result replaces it by
   *     offering higher fees. Otherwise the result is {@code earlier} itself if both make the same
   *     calls, or else an ordinary new transaction
   * @param collisions how many earlier results of this method have had the id of another record's
   *     transaction. If any has, a detail is changed at random to get a new id
   */
  SignedTransaction sign(U unsigned, Optional<TransactionRecord> earlier, int collisions)
      throws IOException;

  /**
   * Returns the lowest {@linkplain SignedTransaction#slot slot} with which a transaction can still
   * execute. A slot is a nonce or, on a chain without nonces, the last valid round.
   */
  long firstOpenSlot() throws IOException;

  /**
   * Returns the slot, usually a nonce, that follows the account's transactions in the node's pool,
   * whichever program sent them. It exceeds {@link #firstOpenSlot} only if a new transaction would
   * wait behind them.
   */
  default long firstFreeSlot() throws IOException {
    return firstOpenSlot();
  }

  /**
   * Returns the hashes of some final blocks by their numbers, with which {@link #lookUp} recognizes
   * a chain that was reset. Omits blocks that the node does not serve.
   */
  Map<Long, String> checkpoints(SignedTransaction signed);

  /**
   * Sends a transaction, waits for its block, and returns it as executed or reverted.
   *
   * @param replacements must receive each new version before that is sent
   * @throws Dropped if it will not execute; after any other exception it still may
   */
  TransactionRecord send(TransactionRecord transaction, Recorder replacements) throws IOException;

  /**
   * Returns the transaction with its current status on chain. Sends nothing. A transaction that
   * makes the same call, but has another id, may have used its nonce in a final block. If the given
   * transaction has a label, that other transaction is returned as its newest version.
   */
  TransactionRecord lookUp(TransactionRecord transaction) throws IOException;

  /** Returns whether a wallet may have sent a payment with another nonce than the recorded one. */
  default boolean mayHaveOtherNonce(TransactionRecord transaction) {
    return false;
  }

  /**
   * An account on a network.
   *
   * @param hasNonces whether the account's transactions have nonces, so that they execute in order
   *     and only one can use each nonce
   */
  record Sender(String network, String address, boolean hasNonces) {}

  /**
   * Durably records a transaction that has a new version, such as a replacement with higher fees.
   */
  @FunctionalInterface
  interface Recorder {
    /** Returns false, and records nothing, if that version belongs to another record. */
    boolean record(SignedTransaction replaced) throws IOException;
  }

  /** A plan's payer for which the executor can send. */
  interface Payer extends Plan.Payer {
    TransactionPort<?> port();
  }

  /** Signals that a transaction has not executed, and will not. */
  final class Dropped extends IOException {
    private final IOException reason;

    public Dropped(IOException reason) {
      super(reason.getMessage(), reason);
      this.reason = reason;
    }

    IOException reason() {
      return reason;
    }
  }
}
