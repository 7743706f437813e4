package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.node.store.index.rows.DelayTable;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * A queued update of the message index. It holds only the data that the index stores, and no
 * payloads.
 */
sealed interface MessageUpdate {
  /**
   * Returns how much of the update queue's capacity this update uses, measured in messages. A
   * {@link Stage} update counts as 1, however many messages it covers.
   */
  default int weight() {
    return 1;
  }

  /** Adds messages to the index. */
  record Entries(List<MessageRecord> messages) implements MessageUpdate {
    @Override
    public int weight() {
      return messages.size();
    }
  }

  /** Adds messages that fill a gap; see {@link IndexWriter#onOlderEntries}. */
  record OlderEntries(List<MessageRecord> messages, long chainMillis) implements MessageUpdate {
    public OlderEntries {
      for (int i = 1; i < messages.size(); i++) {
        if (messages.get(i).index() != messages.getFirst().index() + i) {
          throw new IllegalArgumentException("the entries are not consecutive");
        }
      }
    }

    @Override
    public int weight() {
      return messages.size();
    }
  }

  /**
   * Updates that are stored together. {@code isWritten} completes once they are written or lost.
   */
  record Group(List<MessageUpdate> updates, CompletableFuture<Boolean> isWritten)
      implements MessageUpdate {
    @Override
    public int weight() {
      return updates.stream().mapToInt(MessageUpdate::weight).sum();
    }
  }

  /** Records that the events of a range of finalized blocks were applied. */
  record BlocksRead(StreamId stream, long first, long last) implements MessageUpdate {}

  /** See {@link IndexWriter#onBlocksUnread}. */
  record BlocksUnread(StreamId stream) implements MessageUpdate {}

  /** See {@link IndexWriter#onTransfers}. */
  record Transfers(List<MessageRecord> messages) implements MessageUpdate {}

  /**
   * Replaces the record in which a background task saves its progress; see {@link
   * IndexWriter#onProgress}.
   */
  record Progress(StreamId stream, String name, Bytes record) implements MessageUpdate {}

  /** Records that a payout or refund is delayed on the local chain. */
  record Delay(DelayTable.Delayed delayed, boolean isFinal) implements MessageUpdate {}

  /** Records that a delayed payout or refund on the local chain was released or cancelled. */
  record DelayEnd(StreamId stream, long id, DelayTable.End end, boolean isFinal)
      implements MessageUpdate {}

  /** Records that a range of messages has reached a stage. */
  record Stage(StreamId stream, long first, long last, MessageStage stage, long wallMillis)
      implements MessageUpdate {
    /**
     * Merges this update with an adjacent or overlapping one of the same stream, stage and time.
     * Returns empty if they cannot be merged.
     */
    Optional<Stage> merged(Stage next) {
      boolean isSame =
          stream.equals(next.stream) && stage == next.stage && wallMillis == next.wallMillis;
      boolean isTouching = next.first <= last + 1 && first <= next.last + 1;
      return isSame && isTouching
          ? Optional.of(
              new Stage(
                  stream,
                  Math.min(first, next.first),
                  Math.max(last, next.last),
                  stage,
                  wallMillis))
          : Optional.empty();
    }
  }

  /** Records a rewind of the Inbox; see {@link MessageIndex#onRewound}. */
  record Rewound(StreamId stream, long count, boolean isIncoming) implements MessageUpdate {}

  /**
   * Records a detail that the local chain reported about a single message, such as its revert data
   * or a retry. {@code kind} is the {@link StageTable} constant for that type of detail.
   */
  record Note(StreamId stream, int kind, StageRange single) implements MessageUpdate {}

  /**
   * Records the transaction, time and outcome of one message's stage, as the remote chain's nodes
   * reported them.
   */
  record Fact(StreamId stream, long index, MessageStage stage, EntryFact fact)
      implements MessageUpdate {}

  /**
   * Records the outcomes of a range of messages.
   *
   * @param kind the kind of record to store: the code of a {@link MessageStage} or, for outcomes
   *     from a finalized block, {@link StageTable#FINAL} or {@link StageTable#FINAL_RECEIPT}
   */
  record Outcomes(StreamId stream, int kind, StageRange range) implements MessageUpdate {
    @Override
    public int weight() {
      return range.outcomes().size();
    }
  }

  /**
   * Returns an update that adds the given entries. It copies the bytes that it keeps, so that it
   * does not retain a frame or block in memory.
   *
   * @param isBridge whether a sender's messages are token transfers
   * @param bridges knows the listed routes
   */
  static Entries of(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions,
      TokenBridges bridges,
      Predicate<Bytes> isBridge) {
    List<MessageRecord> messages = new ArrayList<>(entries.size());
    Bytes sender = Bytes.EMPTY;
    Bytes recipient = Bytes.EMPTY;
    boolean isTransfer = false;
    for (int i = 0; i < entries.size(); i++) {
      OutboxEntry entry = entries.get(i);
      if (i == 0 || !sender.equals(entry.sender())) {
        sender = account(entry.sender());
        isTransfer = isBridge.test(entry.sender());
      }
      if (!recipient.equals(entry.recipient())) {
        recipient = account(entry.recipient());
      }
      // A message that looks like a token route's transfer is stored as one even if the route is
      // not listed. Whether it is listed is checked when the message is read.
      boolean isRoute =
          bridges.isRouteTransfer(stream, sender, entry.payload().size())
              || (!isTransfer && TokenTransfer.hasRouteForm(stream.source(), entry));
      Optional<TokenTransfer> transfer =
          isTransfer || isRoute ? TokenTransfer.read(entry.payload()) : Optional.empty();
      messages.add(
          new MessageRecord(
              stream,
              entry.index(),
              sequence,
              epoch,
              sender,
              recipient,
              entry.flags(),
              entry.deadlineSeconds(),
              entry.payload().size(),
              transfer,
              i < transactions.size() ? Optional.of(transactions.get(i)) : Optional.empty(),
              MessageOutcome.UNKNOWN,
              transfer.isPresent() ? TransferAccounts.of(entry) : TransferAccounts.NONE,
              isRoute ? MessageRecord.Route.LISTED : MessageRecord.Route.NONE));
    }
    return new Entries(messages);
  }

  private static Bytes account(Bytes bytes) {
    return bytes.slice(0, Math.min(bytes.size(), IndexColumns.ACCOUNT_BYTES_MAX)).copy();
  }
}
