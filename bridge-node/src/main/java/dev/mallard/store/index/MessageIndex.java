package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * Records the lifecycle of the newest messages, up to a limit. Writes are queued and batched
 * without fsync, so the newest stages may be missing after a crash; no guarantee depends on them.
 * The {@code on…} methods never block; reads do.
 */
public interface MessageIndex {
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
   * Returns whether an entry can be retried if it fails; false if the entry is not in the index.
   */
  default boolean isRetryable(StreamId stream, long index) throws StoreException {
    return false;
  }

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
   * Replaces the complete set of messages sent in unfinalized blocks. These messages are kept only
   * in memory, but {@link #find} returns them, and {@link #search} lists them on its first page.
   */
  default void onUnfinalized(List<UnfinalEntries> blocks) {}

  /**
   * Records that the stream's Inbox was rewound to {@code count} entries, and deletes the recorded
   * delivery progress and outcomes of all later entries ([EPOCH-9]).
   *
   * @param isIncoming whether the local chain is the destination; if so, the later entries
   *     themselves are deleted, because they may be forged
   */
  default void onRewound(StreamId stream, long count, boolean isIncoming) {}

  /**
   * Sets a listener that is called whenever {@link #find} returns a stored message. The listener
   * must not block.
   */
  default void setReadListener(Consumer<MessageRecord> listener) {}

  /**
   * Returns what happened to an entry in finalized blocks of the local chain, so that it can be
   * reported to the remote chain's nodes. On the destination, that is the entry's execution; on the
   * source, its sending and the arrival of its receipt. The list is empty if the index knows of no
   * such event. The receipt is withheld while the response to a failed or expired message needs a
   * retry ({@link #onAnswer}), because the destination takes it as proof of a refund.
   */
  default List<EntryFact> facts(StreamId stream, long index) throws StoreException {
    return List.of();
  }

  /**
   * Returns the token payouts and refunds that are currently delayed on the local chain, by entry
   * index. The scan is bounded, so the oldest ones may be missing.
   *
   * @param isFinal whether to consider only finalized blocks
   */
  default Map<Long, TransferDelay> delayed(StreamId stream, boolean isFinal) throws StoreException {
    return Map.of();
  }

  /**
   * Returns the messages whose sending application failed to handle the destination's response. The
   * result maps each message's index to the index of the reverse stream's entry that carried the
   * response. The scan is bounded, so the oldest ones may be missing.
   */
  default Map<Long, Long> unhandledResponses(StreamId stream) throws StoreException {
    return Map.of();
  }

  /**
   * A range of a stream's messages that were added or changed.
   *
   * @param last the last index of the range, inclusive
   */
  record Change(StreamId stream, long first, long last) {
    /** Returns whether the range contains the given message. */
    public boolean contains(MessageId id) {
      return id.stream().equals(stream) && id.index() >= first && id.index() <= last;
    }
  }

  /**
   * Sets the listener that is told which messages were added or changed, as soon as queries return
   * the new data. Deletions by pruning or by a rewind are not reported.
   *
   * @param listener must not block; may be called on any thread
   */
  default void setChangeListener(Consumer<List<Change>> listener) {}

  /**
   * Announces that {@link #onTokenBridge} will name a chain's TokenBridge. Transfers that are
   * indexed before then show as such from then on.
   */
  default void expectTokenBridge(RsmId chain) {}

  /** Names a chain's TokenBridge, unless one is configured. */
  default void onTokenBridge(RsmId chain, BridgeAddress bridge) {}

  /**
   * Sets a listener for each transfer with a ticket and an unknown sender, when it is added or
   * read. It must not block.
   */
  default void setTicketListener(Consumer<MessageRecord> listener) {}

  /**
   * Records the sender and the refund's owner of a transfer with a ticket, as far as they are
   * known.
   */
  default void onAccounts(StreamId stream, long index, TransferAccounts accounts) {}

  /** Returns a message, if it is in the index. */
  Optional<MessageRecord> find(StreamId stream, long index) throws StoreException;

  /** Returns one page of the messages that match a query. */
  Page search(MessageQuery query) throws StoreException;

  /**
   * One page of search results.
   *
   * @param next the token from which the next page starts; empty on the last page
   */
  record Page(List<MessageRecord> messages, Optional<String> next) {
    public Page {
      messages = List.copyOf(messages);
    }
  }
}
