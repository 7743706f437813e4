package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Commits one stream's writes to the journal, from the stream's event loop. Commits become durable
 * in order. If a commit fails, the stream halts, so that nothing further is acknowledged or signed.
 */
public final class StreamJournal {
  private final Journal journal;
  private final StreamLoop loop;
  private List<StoreWrite> newest = List.of();
  private boolean isNewestInFlight;

  public StreamJournal(Journal journal, StreamLoop loop) {
    this.journal = journal;
    this.loop = loop;
  }

  /** Commits the writes, and runs {@code then} on the loop once they are durable. */
  public void commit(List<StoreWrite> writes, Runnable then) {
    CompletableFuture<Void> _ =
        journal
            .commit(writes)
            .whenComplete((durable, failure) -> {
              if (failure == null) {
                loop.post(then);
              } else {
                loop.halt(causeOf(failure));
              }
            });
  }

  /**
   * Commits a progress marker, such as the last quacked bundle number, of which only the newest
   * value matters. One such commit is in flight at a time and newer writes replace waiting ones, so
   * nothing accumulates while the disk hangs and peers advance ([G-4]).
   */
  public void commitNewest(List<StoreWrite> writes) {
    newest = writes;
    if (!isNewestInFlight) {
      commitNewest();
    }
  }

  private void commitNewest() {
    List<StoreWrite> writes = newest;
    newest = List.of();
    isNewestInFlight = !writes.isEmpty();
    if (isNewestInFlight) {
      commit(writes, this::commitNewest);
    }
  }

  private static Throwable causeOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }
}
