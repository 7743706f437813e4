package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;

/**
 * Messages of a stream that reached a stage together, from {@code first} to {@code last}: one
 * record, however many they are.
 *
 * @param transaction that brought them there, if one did
 * @param outcomes a code each, or none
 * @param note what is said of the only one, by kinds that say more than when; else empty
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

  /** A receipt's outcome is this chain's own to tell. */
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

  /** Something else than a stage. */
  static StageRange note(long index, Bytes note) {
    return single(index, 0, Optional.empty(), Bytes.EMPTY, note);
  }

  static Bytes note(TransferDelay delay) {
    return Bytes.concatenate(
        Bytes.of(delay.state().code()),
        Bytes.ofUnsignedLong(delay.id()),
        Bytes.ofUnsignedLong(delay.untilMillis()));
  }

  /** What {@link #note(TransferDelay)} was told, if this is one. */
  Optional<TransferDelay> delay() {
    return note.size() != DELAY_BYTES
        ? Optional.empty()
        : Optional.of(
            new TransferDelay(
                note.getLong(1), TransferDelay.State.ofCode(note.get(0)), note.getLong(9)));
  }

  /** The same of some of its messages. */
  StageRange part(long from, long to) {
    Bytes some =
        outcomes.isEmpty() ? outcomes : outcomes.slice((int) (from - first), (int) (to - from + 1));
    return new StageRange(from, to, wallMillis, transaction, some, note);
  }

  Optional<Outcome> outcome(long index) {
    return outcomes.isEmpty()
        ? Optional.empty()
        : Optional.of(Outcome.ofCode(outcomes.get((int) (index - first)) & 0xff));
  }

  /** Throws now what its accessors would throw later, so that the record is named as damaged. */
  StageRange checked(int kind) {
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
}
