package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Receives the facts of the {@link MessageIndex}. Finalized facts may repeat and come in any order.
 * No method blocks.
 */
public interface IndexWriter {
  /**
   * Returns a writer for the events of a finalized block. The block's number decides between two
   * reports about one message: of two receipts the earlier wins, and of two changes to a delayed
   * payout the later.
   */
  default IndexWriter inBlock(long number) {
    return this;
  }

  /**
   * Returns a writer for the events of a block that a reorg can still remove. Its facts count until
   * {@link #onBlocksRead} reports that height or a greater one.
   */
  default IndexWriter inUnfinalizedBlock(long number) {
    return this;
  }

  /**
   * Indexes entries that were read on the source chain, or that arrived at the destination in a
   * stored bundle.
   *
   * @param epoch the epoch whose validators certify the bundle
   * @param transactions the source transaction of each entry; empty if this node does not know them
   */
  void onEntries(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions);

  /**
   * Records that all entries of an index range have reached a stage. The first report for each
   * entry and stage wins.
   */
  void onStage(
      StreamId stream, long firstIndex, long lastIndex, MessageStage stage, long wallMillis);

  /**
   * Records the outcomes of consecutive entries: at stage {@link MessageStage#EXECUTED} from a
   * delivery, or at stage {@link MessageStage#RECEIPT} from a receipt.
   *
   * @param transaction the transaction that carried the delivery or the receipt
   */
  void onOutcomes(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long wallMillis);

  /**
   * Records that the local chain reported an entry as failed.
   *
   * @param reason the revert data, of which the first {@link EntryFact#REASON_BYTES_MAX} bytes are
   *     kept
   */
  void onFailure(StreamId stream, long index, Bytes reason);

  /**
   * Records that a failed entry was retried successfully.
   *
   * @param isFinal whether the retry is in a finalized block
   */
  default void onRetried(
      StreamId stream, long index, Hash32 transaction, long chainMillis, boolean isFinal) {}

  /**
   * Records that a delivery or a receipt is in a finalized block, which no reorg can undo.
   *
   * @param stage {@code EXECUTED} for a delivery, or {@code RECEIPT} for a receipt
   * @param chainMillis the block's timestamp
   */
  default void onFinal(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long chainMillis) {}

  /**
   * Records that an entry reached a lifecycle stage on the remote chain, with the transaction, time
   * and outcome. It is called only after enough of that chain's replicas have reported identical
   * data.
   */
  default void onFact(StreamId stream, long index, MessageStage stage, EntryFact fact) {}

  /**
   * Records that the payout or refund of an entry's tokens is delayed on the local chain, or that
   * the delay has ended.
   *
   * @param isFinal whether the event is in a finalized block
   */
  default void onDelay(StreamId stream, long index, TransferDelay delay, boolean isFinal) {}

  /**
   * Records that the application which sent message {@code index} failed to handle the
   * destination's response to that message, or that it has handled the response.
   *
   * @param entry the index of the reverse stream's entry that carried the response; 0 once the
   *     response is handled
   */
  default void onAnswer(StreamId stream, long index, long entry) {}

  /**
   * Records the state of a message's refund in finalized blocks of its source chain. The last
   * report wins, but a payment is permanent.
   *
   * @param unhandledEntry for an incoming message, the entry of a response that needs a retry, or 0
   */
  default void onRefund(
      StreamId stream, long index, EntryFact.Refund refund, long unhandledEntry) {}

  /**
   * Records that the stream's Inbox was rewound to {@code count} entries, and deletes the recorded
   * delivery progress and outcomes of all later entries ([EPOCH-9]).
   *
   * @param isIncoming whether the local chain is the destination; if so, the later entries
   *     themselves are deleted, because they may be forged
   */
  default void onRewound(StreamId stream, long count, boolean isIncoming) {}

  /**
   * Records the full sender and refund accounts of a transfer from Algorand, as far as they are
   * known. Its payload holds only the name of the TokenBridge's record of them.
   */
  default void onAccounts(StreamId stream, long index, TransferAccounts accounts) {}

  /**
   * Indexes consecutive entries that fill a gap. They are listed and pruned by their age. Entries
   * that are stored already, or are below {@code Coverage.floor}, are skipped.
   *
   * @param chainMillis the time of the block that sent or delivered them, or 0 if it is unknown. It
   *     only orders the messages, and records no stage
   */
  default void onOlderEntries(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions,
      long chainMillis) {
    onEntries(stream, sequence, epoch, entries, transactions);
  }

  /**
   * Parses the token transfers of consecutive entries, and adds them to the stored messages that
   * lack theirs.
   */
  default void onTransfers(StreamId stream, List<OutboxEntry> entries) {}

  /**
   * Marks all blocks as unread for a stream, so that the backfill reads their events again. The
   * data that was already stored from them stays.
   */
  default void onBlocksUnread(StreamId stream) {}

  /**
   * Records that a delayed payout or refund was released or cancelled. The index finds the message
   * by the delay's id, in either direction of {@code stream}, even if {@link #onDelay} reports the
   * delay only later.
   */
  default void onDelayEnded(StreamId stream, long id, TransferDelay.State end, boolean isFinal) {}

  /**
   * Records that the events of an inclusive range of finalized blocks were applied. Call it in the
   * same {@link MessageIndex#offer} that reports those events, so that the events and this record
   * are stored together or not at all.
   */
  default void onBlocksRead(StreamId stream, long firstBlock, long lastBlock) {}

  /**
   * Stores a named record in which a background task, such as the backfill, saves its progress, or
   * deletes the record if it is empty. A rewind, a rebuild of the index and a longer history
   * setting delete it too.
   */
  default void onProgress(StreamId stream, String name, Bytes record) {}
}
