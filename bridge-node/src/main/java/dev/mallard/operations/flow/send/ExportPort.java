package dev.mallard.operations.flow.send;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes an account's unsigned transactions in its family's file format, and finds them on chain.
 *
 * @param <U> the family's unsigned transaction
 */
public interface ExportPort<U> {
  /**
   * The key in {@link SignedTransaction#content} whose value is equal for transactions that make
   * the same calls.
   */
  String CALLS = "calls";

  /**
   * Returns whether an exported file becomes invalid by itself, after the last round in which its
   * transactions are valid.
   */
  boolean expires();

  /** Returns what a transaction pays for, or an empty text if that cannot be paid twice. */
  String target(TransactionRecord exported);

  /**
   * Returns a transaction in its stored form, without a signature, or refuses it with the reason.
   *
   * @param payment a text that all exports of one payment share; empty for any other step
   */
  SignedTransaction prepare(U unsigned, ExportRequest request, Optional<String> payment)
      throws IOException;

  /** Returns whether a transaction spends the account's currency, beyond network fees. */
  boolean spends(SignedTransaction prepared);

  /** Returns whether one file can hold all these transactions. */
  boolean fits(List<TransactionRecord> batch) throws IOException;

  /**
   * Returns an exported transaction with its status on chain. The status says that it can still
   * execute only if it is safe to hand out its file again.
   *
   * @param claims assigns an execution on chain to this record, for the case that several records
   *     have transactions with the same content, which the chain cannot tell apart
   */
  TransactionRecord lookUp(TransactionRecord exported, Claims claims) throws IOException;

  /** Estimates how long ago an executed transaction took effect. */
  Duration sinceExecution(TransactionRecord executed) throws IOException;

  /** Says why a transaction's status is unknown, and what the user can do. */
  String describeUnknown();

  /** Returns the ending of a file's name, with its dot. */
  String extension();

  /** Returns a file's content, which depends only on the arguments. */
  Bytes encode(String name, List<TransactionRecord> batch);

  /** Returns lines that say how to sign and send a file. */
  List<String> instructions(Path file, List<TransactionRecord> batch);

  /**
   * Assigns each execution on chain to one record. If two recorded payments have the same content,
   * one execution must not count for both.
   */
  @FunctionalInterface
  interface Claims {
    /** Returns false if the execution belongs to another record. */
    boolean claim(String execution) throws IOException;
  }
}
