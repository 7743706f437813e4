package dev.mallard.operations.flow.audit;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.stream.StreamEnds;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Reads one stream from its newest entry backwards, only as far as needed, and compares it with the
 * Inbox.
 */
final class SentLog {
  private static final KeccakAccumulator ACCUMULATOR = new KeccakAccumulator();

  private final Snapshot source;
  private final StreamEnds destination;
  private final BiConsumer<OutboxEntry, Hash32> listener;
  private final long sent;
  private final long accepted;
  private final NavigableMap<Long, Hash32> undelivered = new TreeMap<>();

  /** The lowest index that has been read; before the first read, the newest index plus one. */
  private long lowest;

  private Optional<String> gap = Optional.empty();

  /** Creates a log that passes each entry that it reads, and its hash, to the listener once. */
  SentLog(Snapshot source, StreamEnds destination, BiConsumer<OutboxEntry, Hash32> listener) {
    this.source = source;
    this.destination = destination;
    this.listener = listener;
    this.sent = source.streams().sent().count();
    this.accepted = destination.accepted().count();
    this.lowest = sent + 1;
  }

  /** Records an entry's hash, so that the comparison does not need its block. */
  void addHash(long index, Hash32 hash) {
    if (index > accepted && index <= sent) {
      undelivered.put(index, hash);
    }
  }

  /**
   * Checks that the Inbox has accepted only entries that the source has sent. That is so if the
   * Inbox's running hash of the entries (its accumulator), extended by the undelivered entries,
   * equals the Outbox's.
   */
  StreamProgress compare() throws IOException {
    if (accepted != 0) {
      readUndelivered();
    }
    Hash32 acc = destination.accepted().acc();
    for (Hash32 hash : undelivered.values()) {
      acc = KeccakAccumulator.extend(acc, hash);
    }
    boolean isGenuine =
        accepted == 0
            ? destination.accepted().acc().equals(Hash32.ZERO)
            : accepted <= sent && acc.equals(source.streams().sent().acc());
    StreamId stream = source.streams().outgoing();
    return new StreamProgress(
        stream.source(),
        stream.destination(),
        sent,
        accepted,
        destination.pending().size(),
        isGenuine,
        accepted == 0 || hasUndelivered());
  }

  /** Returns the hashes of the undelivered entries that have been read, by index. */
  NavigableMap<Long, Hash32> undelivered() {
    return undelivered;
  }

  void readUndelivered() throws IOException {
    readUntil(this::hasUndelivered);
  }

  void readDownTo(long index) throws IOException {
    readUntil(() -> lowest <= index);
  }

  /** Reads until the condition holds, the stream is exhausted, or there is a {@link #gap}. */
  void readUntil(BooleanSupplier isEnough) throws IOException {
    if (gap.isPresent() || lowest == 1 || isEnough.getAsBoolean()) {
      return;
    }
    gap =
        source
            .readSent(entry -> {
              addIfContiguous(entry);
              return lowest == 1 || isEnough.getAsBoolean();
            })
            .map(remedy ->
                "the RPC of "
                    + source.deployment().label()
                    + " did not return entry "
                    + (lowest - 1)
                    + ": "
                    + remedy);
  }

  /** Returns why an entry that was needed could not be read. */
  Optional<String> gap() {
    return gap;
  }

  private boolean hasUndelivered() {
    return undelivered.size() >= sent - accepted;
  }

  /**
   * Adds an entry only if it directly precedes those read so far. A missing entry therefore stops
   * the progress, and cannot go unnoticed.
   */
  private void addIfContiguous(OutboxEntry entry) {
    if (entry.index() == lowest - 1) {
      lowest--;
      Hash32 hash = ACCUMULATOR.entryHash(source.streams().outgoing(), entry);
      addHash(lowest, hash);
      listener.accept(entry, hash);
    }
  }
}
