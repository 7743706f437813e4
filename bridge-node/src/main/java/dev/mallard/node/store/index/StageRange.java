package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;

/**
 * Consecutive messages of a stream, from {@code first} to {@code last}, that reached a stage
 * together. They are stored as one record, whatever their number.
 *
 * @param transaction the transaction that caused the stage, if any
 * @param outcomes one outcome code for each message, or empty
 * @param note extra data about a single message, such as revert data or an encoded payout delay;
 *     empty if there is none
 */
record StageRange(
    long first,
    long last,
    long wallMillis,
    Optional<Hash32> transaction,
    Bytes outcomes,
    Bytes note) {

  private static final int DELAY_BYTES = 1 + 2 * Long.BYTES;

  static StageRange of(MessageUpdate.Stage update) {
    return new StageRange(
        update.first(),
        update.last(),
        update.wallMillis(),
        Optional.empty(),
        Bytes.EMPTY,
        Bytes.EMPTY);
  }

  static StageRange of(long first, List<Outcome> outcomes, Hash32 transaction, long millis) {
    byte[] codes = new byte[outcomes.size()];
    for (int i = 0; i < codes.length; i++) {
      codes[i] = (byte) outcomes.get(i).code();
    }
    return new StageRange(
        first,
        first + codes.length - 1,
        millis,
        Optional.of(transaction),
        Bytes.wrap(codes),
        Bytes.EMPTY);
  }

  /**
   * Converts a report from the remote chain's nodes about one message into a record. The record has
   * an outcome only if the report comes from the destination, where the message was executed.
   */
  static StageRange of(MessageUpdate.Fact update) {
    EntryFact fact = update.fact();
    return single(
        update.index(),
        TimeUnit.SECONDS.toMillis(fact.seconds()),
        Optional.of(fact.transaction()),
        fact.outcome().map(outcome -> Bytes.of(outcome.code())).orElse(Bytes.EMPTY),
        fact.delay().map(StageRange::note).orElse(Bytes.EMPTY));
  }

  static StageRange retried(long index, Hash32 transaction, long chainMillis, boolean isFinal) {
    Bytes executed = Bytes.of(Outcome.EXECUTED.code());
    return single(
        index,
        chainMillis,
        Optional.of(transaction),
        executed,
        isFinal ? Bytes.of(1) : Bytes.EMPTY);
  }

  private static StageRange single(
      long index, long wallMillis, Optional<Hash32> transaction, Bytes outcomes, Bytes note) {
    return new StageRange(index, index, wallMillis, transaction, outcomes, note);
  }

  /**
   * Returns a record that holds only extra data about one message, such as its revert data. The
   * record has no time, transaction or outcome.
   */
  static StageRange note(long index, Bytes note) {
    return note(index, note, 0);
  }

  /**
   * Returns a record with extra data about one message that comes from an unfinalized block. The
   * block's number is stored in the time field, because earlier releases reject a record with an
   * additional field.
   */
  static StageRange note(long index, Bytes note, long unfinalizedBlock) {
    return single(index, unfinalizedBlock, Optional.empty(), Bytes.EMPTY, note);
  }

  static Bytes note(TransferDelay delay) {
    return Bytes.concatenate(
        Bytes.of(delay.state().code()),
        Bytes.ofUnsignedLong(delay.id()),
        Bytes.ofUnsignedLong(delay.untilMillis()));
  }

  /**
   * Decodes the delay that {@link #note(TransferDelay)} encoded; empty if the note is not a delay.
   */
  Optional<TransferDelay> delay() {
    return note.size() != DELAY_BYTES
        ? Optional.empty()
        : Optional.of(
            new TransferDelay(
                note.getLong(1), TransferDelay.State.ofCode(note.get(0)), note.getLong(9)));
  }

  /** Returns the sub-range from {@code from} to {@code to}, inclusive. */
  StageRange subRange(long from, long to) {
    Bytes subOutcomes =
        outcomes.isEmpty() ? outcomes : outcomes.slice((int) (from - first), (int) (to - from + 1));
    return new StageRange(from, to, wallMillis, transaction, subOutcomes, note);
  }

  Optional<Outcome> outcome(long index) {
    return outcomes.isEmpty()
        ? Optional.empty()
        : Optional.of(Outcome.ofCode(outcomes.get((int) (index - first)) & 0xff));
  }

  /**
   * Returns this range, or throws {@code IllegalArgumentException} if its outcome codes or its
   * encoded payout delay are invalid. The decoder calls this, so that a damaged record is reported
   * when it is read and not later by an accessor.
   */
  StageRange validated(int kind) {
    if (!outcomes.isEmpty() && outcomes.size() - 1 != last - first) {
      throw new IllegalArgumentException(
          outcomes.size() + " outcomes for messages " + first + " to " + last);
    }
    for (byte code : outcomes.toArrayUnsafe()) {
      Outcome _ = Outcome.ofCode(code & 0xff);
    }
    if (kind != StageTable.REASON) {
      var _ = delay();
    }
    return this;
  }

  /** Returns whether this record of a retry comes from a finalized block. */
  boolean isFinalRetry() {
    return note.size() == 1;
  }

  /** Returns this record of outcomes with its block's number, unless that is 0. */
  StageRange inBlock(long block) {
    return block == 0
        ? this
        : new StageRange(
            first, last, wallMillis, transaction, outcomes, Bytes.ofUnsignedLong(block));
  }

  /** Returns the block number of a record of outcomes, or 0 if it is unknown. */
  long block() {
    return transaction.isPresent() && note.size() == Long.BYTES ? note.getLong(0) : 0;
  }

  /**
   * Returns the block in which this record was seen before finality. Returns 0 for a finalized
   * fact, and for any record of a release up to 0.3.0.
   */
  long unfinalizedBlock(int kind) {
    return switch (kind) {
      case StageTable.REASON, StageTable.DELAY, StageTable.UNHANDLED_RESPONSE -> wallMillis;
      case StageTable.FINAL, StageTable.FINAL_RECEIPT -> 0;
      default -> block();
    };
  }

  /** Returns whether this record of outcomes takes the place of a stored one of the same kind. */
  boolean replaces(StageRange old, int kind) {
    boolean addsBlock = block() > 0 && old.block() == 0 && transaction.equals(old.transaction);
    return switch (kind) {
      case StageTable.FINAL -> addsBlock;
      // Several transactions can bring a message's outcome, and all nodes must name the earliest.
      case StageTable.FINAL_RECEIPT -> addsBlock || precedes(old);
      // On any one fork a message is delivered only once. A delivery in a later block therefore
      // means that a reorg has removed the stored one.
      default -> kind == MessageStage.EXECUTED.code() && old.block() > 0 && block() > old.block();
    };
  }

  /** Returns whether this finalized receipt is in an earlier block than another. */
  private boolean precedes(StageRange other) {
    return (block() > 0 && other.block() > 0)
        ? block() < other.block()
        : wallMillis < other.wallMillis;
  }
}
