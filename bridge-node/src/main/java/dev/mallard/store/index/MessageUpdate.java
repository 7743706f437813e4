package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** A change that waits for the message index. Holds no payloads: only what the index keeps. */
sealed interface MessageUpdate {
  /** Messages it speaks of, for the queue's bound; a range weighs 1, whatever its length. */
  default int weight() {
    return 1;
  }

  /** Messages became known. */
  record Entries(List<MessageRecord> messages) implements MessageUpdate {
    @Override
    public int weight() {
      return messages.size();
    }
  }

  /** A range reached a stage. */
  record Stage(StreamId stream, long first, long last, MessageStage stage, long wallMillis)
      implements MessageUpdate {
    /**
     * This and an adjacent or overlapping one as one, if they say the same of different messages.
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

  /** See {@link MessageIndex#onRewound}. */
  record Rewound(StreamId stream, long count, boolean isIncoming) implements MessageUpdate {}

  /** This chain says more of a single message; {@code kind} is a constant of {@link StageTable}. */
  record Note(StreamId stream, int kind, StageRange single) implements MessageUpdate {}

  /** The other chain's nodes have told what their chain says of one and a stage. */
  record Fact(StreamId stream, long index, MessageStage stage, EntryFact fact)
      implements MessageUpdate {}

  /**
   * Outcomes became known.
   *
   * @param kind a stage's, {@link StageTable#FINAL} or {@link StageTable#FINAL_RECEIPT}
   */
  record Outcomes(StreamId stream, int kind, StageRange range) implements MessageUpdate {
    @Override
    public int weight() {
      return range.outcomes().size();
    }
  }

  /**
   * Of entries as they were read; copies what it keeps, so that no frame or block stays in memory
   * for it.
   *
   * @param bridge the source's TokenBridge, whose messages bring tokens; empty if it is not known
   */
  static Entries of(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions,
      Bytes bridge) {
    List<MessageRecord> messages = new ArrayList<>(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      OutboxEntry entry = entries.get(i);
      messages.add(
          new MessageRecord(
              stream,
              entry.index(),
              sequence,
              epoch,
              account(entry.sender()),
              account(entry.recipient()),
              entry.flags(),
              entry.deadlineSeconds(),
              entry.payload().size(),
              entry.sender().equals(bridge)
                  ? TokenTransfer.read(entry.payload())
                  : Optional.empty(),
              i < transactions.size() ? Optional.of(transactions.get(i)) : Optional.empty(),
              MessageOutcome.UNKNOWN));
    }
    return new Entries(messages);
  }

  private static Bytes account(Bytes bytes) {
    return bytes.slice(0, Math.min(bytes.size(), IndexColumns.ACCOUNT_BYTES_MAX)).copy();
  }
}
