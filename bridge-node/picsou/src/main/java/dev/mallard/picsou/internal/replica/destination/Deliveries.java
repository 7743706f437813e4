package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.chain.InboxState;
import dev.mallard.picsou.internal.deliver.SuccessReceipt;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import java.util.Optional;
import java.util.Set;

/**
 * Passes an incoming stream's bundles to the local state machine. The default methods suit a
 * replica that submits no transactions. Confined to the stream's event loop.
 */
interface Deliveries {
  /** Reports the number up to which all bundles are durable or executed. */
  void onHeld(long sequence);

  /** Reports how far the local state machine has got. */
  void onInbox(InboxState latest);

  /** Returns the last bundle that the local state machine has accepted. */
  long executed();

  /** Returns the number of entries that the local state machine has accepted. */
  long executedCount();

  /**
   * Returns the last bundle that no local peer needs any more, given the last finally executed one.
   * A chain executes a bundle once for all of its replicas.
   */
  default long obsoleteUpTo(long finallyExecuted) {
    return finallyExecuted;
  }

  /** Reports that an account's transaction has delivered the bundles up to {@code sequence}. */
  default void onDelivered(long sequence, BridgeAddress by) {}

  /** Reports a verified bundle whose delivery may wait. */
  default void onReceipts(long sequence, SuccessReceipt receipt) {}

  /** Returns whether all undelivered bundles are receipts that this replica lets wait. */
  default boolean areReceiptsWaiting() {
    return false;
  }

  /** Implements {@code DestinationStream.receiptsHeldTo}. May be called on any thread. */
  default long receiptsHeldTo() {
    return 0;
  }

  /** Reports that the submitter no longer knows the transactions that it has sent. */
  default void onSubmitterReplaced() {}

  /** Handles a change of the local or remote validator set. */
  default void onTablesChanged() {}

  /** Updates the replicas that are suspected to be down ([DLV-5]). */
  default void onDown(Set<ReplicaId> replicas) {}

  default void onTick(long nowMillis) {}

  /** Returns the replica whose turn it is to submit, if a delivery is due. */
  default Optional<ReplicaId> turn() {
    return Optional.empty();
  }

  /** Returns the number of transactions that this replica has sent. */
  default long submitted() {
    return 0;
  }

  /** Returns how many of this replica's transactions have reverted. */
  default long failed() {
    return 0;
  }

  /** Returns the error of the last attempt, or an empty string. */
  default String lastError() {
    return "";
  }

  /** Returns why several attempts in a row have failed, or an empty string. */
  default String persistentError() {
    return "";
  }
}
