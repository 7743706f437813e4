package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * The life of each message, kept for the newest ones up to a limit. Writes are queued and batched,
 * not fsynced: after a crash the newest stages may be missing, which no guarantee depends on.
 * {@code on…} never block; reads block.
 */
public interface MessageIndex {
  /**
   * Entries were read on the source chain, or arrived in a held bundle on the destination side.
   *
   * @param epoch whose validators certify the bundle
   * @param transactions the source transaction of each entry; empty when not known here
   */
  void onEntries(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions);

  /** All entries of an index range reached a stage; what was told first stays. */
  void onStage(
      StreamId stream, long firstIndex, long lastIndex, MessageStage stage, long wallMillis);

  /**
   * Outcomes became known: {@link MessageStage#EXECUTED} from a delivery, {@link
   * MessageStage#RECEIPT} from a receipt.
   *
   * @param transaction the delivery's or the receipt's
   */
  void onOutcomes(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long wallMillis);

  /**
   * An entry failed, says this chain.
   *
   * @param reason what it reverted with; {@link EntryFact#REASON_BYTES_MAX} of it are kept
   */
  void onFailure(StreamId stream, long index, Bytes reason);

  /**
   * An entry that had failed was run again, and is executed.
   *
   * @param isFinal whether nothing can take that back any more
   */
  default void onRetried(
      StreamId stream, long index, Hash32 transaction, long chainMillis, boolean isFinal) {}

  /** Whether an entry may run again if it fails; false if it is not kept here. */
  default boolean mayRunAgain(StreamId stream, long index) throws StoreException {
    return false;
  }

  /**
   * A delivery or a receipt is in a final block: nothing takes it back.
   *
   * @param stage as for {@link #onOutcomes}
   * @param chainMillis that block's time
   */
  default void onFinal(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long chainMillis) {}

  /** What the other chain says of an entry and a stage, as enough of its replicas have told. */
  default void onFact(StreamId stream, long index, MessageStage stage, EntryFact fact) {}

  /**
   * The tokens that an entry brought, or their refund, wait on this chain, or do so no more.
   *
   * @param isFinal whether nothing can take that back any more
   */
  default void onDelay(StreamId stream, long index, TransferDelay delay, boolean isFinal) {}

  /**
   * Who sent an entry did not take its answer, or has done so later.
   *
   * @param entry of the other direction, which brought the answer; 0 once it is taken
   */
  default void onAnswer(StreamId stream, long index, long entry) {}

  /**
   * What was sent in blocks that may still vanish, all of it: what was told before is forgotten.
   * Kept in memory, and found like all others.
   */
  default void onUnfinal(List<UnfinalEntries> blocks) {}

  /**
   * The Inbox went back to {@code count} entries: what it did with later ones is void ([EPOCH-9]).
   *
   * @param isIncoming whether the later entries themselves may be forged, and are forgotten too
   */
  default void onRewound(StreamId stream, long count, boolean isIncoming) {}

  /** Hears of each message that is asked for by its id; must return at once. */
  default void tellReadsTo(Consumer<MessageRecord> reader) {}

  /**
   * What final blocks of this chain say of an entry: for the other chain's nodes. Empty if it is
   * not kept, or there is nothing final.
   */
  default List<EntryFact> facts(StreamId stream, long index) throws StoreException {
    return List.of();
  }

  /**
   * Tokens that still wait on this chain, by the index of their entry.
   *
   * @param isFinal whether only final blocks count
   */
  default Map<Long, TransferDelay> delayed(StreamId stream, boolean isFinal) throws StoreException {
    return Map.of();
  }

  /** Entries that brought answers which were not taken, by the index of what they answer. */
  default Map<Long, Long> untaken(StreamId stream) throws StoreException {
    return Map.of();
  }

  /**
   * Messages of a stream that have changed, or are new.
   *
   * @param last included
   */
  record Change(StreamId stream, long first, long last) {
    /** Whether it is about this one. */
    public boolean has(MessageId id) {
      return id.stream().equals(stream) && id.index() >= first && id.index() <= last;
    }
  }

  /**
   * Names who hears of changes once they can be read.
   *
   * @param listener must return at once; any thread
   */
  default void tellChangesTo(Consumer<List<Change>> listener) {}

  /** One message, if it is kept. */
  Optional<MessageRecord> find(StreamId stream, long index) throws StoreException;

  /** A page of messages. */
  Page search(MessageQuery query) throws StoreException;

  /**
   * Rows of a listing.
   *
   * @param next where the next page starts; empty on the last
   */
  record Page(List<MessageRecord> messages, Optional<String> next) {
    public Page {
      messages = List.copyOf(messages);
    }
  }
}
