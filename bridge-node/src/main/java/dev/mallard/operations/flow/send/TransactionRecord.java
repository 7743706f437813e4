package dev.mallard.operations.flow.send;

import java.util.Map;

/**
 * A transaction, and what is known of its fate.
 *
 * @param step the description of the plan's step that sent it
 * @param payment that step's identity as a payment, or empty
 * @param label identifies an action that must happen once, whatever bytes a repeat would sign;
 *     empty if the chain's state shows whether the step is done
 * @param sentMillis when a run last began to send it
 * @param checkpoints see {@link TransactionPort#checkpoints}
 * @param id the id of the version that is in a block, or else of the newest one
 */
public record TransactionRecord(
    TransactionPort.Sender sender,
    String step,
    String payment,
    String label,
    Kind kind,
    long sentMillis,
    Map<Long, String> checkpoints,
    SignedTransaction signed,
    Status status,
    String id) {

  /** Describes a transaction that is sent without a record, and so is never stored. */
  static TransactionRecord unstored(TransactionPort.Sender sender, SignedTransaction signed) {
    return new TransactionRecord(
        sender, "", "", "", Kind.PLAIN, 0, Map.of(), signed, Status.SIGNED, signed.ids().getLast());
  }

  /** Determines how a later run may resend a transaction. */
  public enum Kind {
    /** Any later run may send the transaction again, and raise its fees. */
    PLAIN,
    /**
     * The step has permanent effects or belongs to a guarded plan. Only that step may send the
     * transaction again, after repeating its checks.
     */
    GUARDED,
    /**
     * The transaction is a payment. Any later run may send it again and raise its fees, as for
     * {@link #PLAIN}, but no other record may count one of its transaction ids as its own payment.
     */
    PAYMENT
  }

  /** The fate of a transaction. */
  public enum Status {
    /**
     * The transaction is about to be sent for the first time. If this status is read from disk, it
     * may have been sent already.
     */
    SIGNED("is unconfirmed"),
    /** The node's pool holds it. */
    POOLED("is pending"),
    /** The node does not know it, but it is still valid, and another node may hold it. */
    MISSING("is unconfirmed, and may still execute"),
    /** It has taken effect. */
    EXECUTED("has executed"),
    /**
     * The transaction is a payment that has reverted in a block that is not final, so a reorg could
     * still execute it.
     */
    REVERTING("has reverted in a block that is not final"),
    /**
     * The transaction can no longer execute. Whether it did need not be known, because it has no
     * label: the chain's state shows whether its step is done.
     */
    LAPSED("is no longer pending"),
    /** It is in a block, without effect. */
    REVERTED("has reverted"),
    /** It was refused, it has expired, or another transaction has its nonce. */
    DROPPED("was not executed"),
    /**
     * It is unknown whether the transaction has executed, because the node lags or has pruned the
     * blocks that would tell.
     */
    UNKNOWN("may have executed: the chain node lacks the final blocks that would tell"),
    /**
     * The node lacks a transaction of the account with an earlier nonce. Either the node lags, or a
     * pool may keep this transaction until that gap is filled.
     */
    BEHIND_GAP(
        "may have executed, or may still execute: the chain node lacks an earlier nonce of the account"),
    /**
     * The chain's final blocks differ from those of the chain for which the transaction was signed,
     * as after a reset.
     */
    OTHER_CHAIN("belongs to another chain with this ID, or the chain was reset");

    private final String text;

    Status(String text) {
      this.text = text;
    }

    /** Returns whether it can still execute. */
    public boolean isOpen() {
      return this == SIGNED || this == POOLED || this == MISSING;
    }

    /**
     * Returns whether this status only reflects the limits of the node that was asked. Another node
     * may know more.
     */
    boolean isUndecided() {
      return this == UNKNOWN || this == BEHIND_GAP || this == OTHER_CHAIN;
    }

    String text() {
      return text;
    }

    boolean isVoid() {
      return this == REVERTED || this == DROPPED;
    }
  }

  /** Returns this transaction with another status. */
  public TransactionRecord with(Status next) {
    return with(next, id);
  }

  /**
   * Returns this transaction with another status, and with the id of the version to which that
   * status applies. Each replacement with higher fees is a version with its own id.
   */
  public TransactionRecord with(Status next, String version) {
    return new TransactionRecord(
        sender, step, payment, label, kind, sentMillis, checkpoints, signed, next, version);
  }

  TransactionRecord withoutLabel() {
    return new TransactionRecord(
        sender, step, payment, "", kind, sentMillis, checkpoints, signed, status, id);
  }

  TransactionRecord sentAt(long millis) {
    return new TransactionRecord(
        sender, step, payment, label, kind, millis, checkpoints, signed, status, id);
  }

  /**
   * Returns this record with another signed transaction, such as a replacement with higher fees.
   */
  public TransactionRecord with(SignedTransaction replaced) {
    return new TransactionRecord(
        sender,
        step,
        payment,
        label,
        kind,
        sentMillis,
        checkpoints,
        replaced,
        status,
        replaced.ids().getLast());
  }

  /**
   * Returns whether a repeated command must take this transaction into account: its step must
   * happen only once, and it may have executed or may still.
   */
  boolean counts() {
    return !label.isEmpty() && !status.isVoid() && status != Status.OTHER_CHAIN;
  }

  String describe() {
    return "transaction " + id + (step.isEmpty() ? " " : " (" + step + ") ") + status.text;
  }
}
