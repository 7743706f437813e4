package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.node.store.index.coverage.Coverage;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * Records the lifecycle of the newest messages, up to a limit. Writes are queued and batched
 * without fsync, so the newest stages may be missing after a crash; no guarantee depends on them.
 * The {@code on…} methods never block; reads do.
 */
public interface MessageIndex extends IndexWriter {
  /**
   * Queues facts that are stored, and become visible, together. Returns false and queues none of
   * them if the queue is full or the index has stopped. Never blocks.
   */
  default boolean offer(Consumer<IndexWriter> facts) {
    facts.accept(this);
    return true;
  }

  /**
   * Stores facts as {@link #offer} does, but waits until they are written, and uses none of the
   * queue's capacity. Returns false if they were not written. For background threads only.
   */
  default boolean write(Consumer<IndexWriter> facts) {
    return offer(facts);
  }

  /** Returns the entries and blocks that the index holds of a stream. Never blocks. */
  default Coverage coverage(StreamId stream) {
    return Coverage.NONE;
  }

  /** Returns the record that {@link #onProgress} has stored. */
  default Optional<Bytes> progress(StreamId stream, String name) throws StoreException {
    return Optional.empty();
  }

  /**
   * Replaces the complete set of messages sent in unfinalized blocks. These messages are kept only
   * in memory, but {@link #find} returns them, and {@link #search} lists them on its first page.
   */
  default void onUnfinalized(List<UnfinalEntries> blocks) {}

  /**
   * Sets a listener that is called whenever {@link #find} or {@link #search} returns a stored
   * message. The listener must not block.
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
   * A receipt in a finalized local block.
   *
   * @param fact includes the reported outcome, the revert data and the refund's delay
   * @param response the entry that {@link #onAnswer} has recorded, if any
   */
  record FinalReceipt(EntryFact fact, OptionalLong response) {}

  /** Returns the finalized state of an outgoing transfer's refund. */
  default EntryFact.Refund refund(StreamId stream, long index) throws StoreException {
    return EntryFact.Refund.NONE;
  }

  /** Returns an outgoing entry's finalized receipt, even if {@link #facts} withholds it. */
  default Optional<FinalReceipt> finalReceipt(StreamId stream, long index) throws StoreException {
    return Optional.empty();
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
   * Notifies the {@linkplain #setChangeListener change listener} that the messages' status may have
   * changed, for a reason that the index does not store.
   */
  default void reportChange(Change change) {}

  /**
   * Announces that {@link #onTokenBridge} will supply the address of a chain's TokenBridge.
   * Transfers that are indexed before that call show as transfers once it is made.
   */
  default void expectTokenBridge(RsmId chain) {}

  /**
   * Sets the address of a chain's TokenBridge, unless the index already has one, as from the
   * configuration.
   */
  default void onTokenBridge(RsmId chain, BridgeAddress bridge) {}

  /** Like {@link #onTokenBridge}, but replaces an earlier address. */
  default void setTokenBridge(RsmId chain, BridgeAddress bridge) {}

  /**
   * Replaces the list of a chain's token routes. The stored messages of a route that is not in the
   * list are shown without their transfers.
   */
  default void setRoutes(RsmId chain, List<BridgeAddress> routes) {}

  /**
   * Returns the newest bundles in which a message of the source's TokenBridge or of a listed route
   * is stored without a transfer. It reads all messages of the stream.
   */
  default List<Long> unparsedBundles(StreamId stream) throws StoreException {
    return List.of();
  }

  /**
   * Sets a listener that is called when a transfer from Algorand whose full sender account is
   * unknown is added or read; see {@link MessageRecord#ticket}. It must not block.
   */
  default void setTicketListener(Consumer<MessageRecord> listener) {}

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
