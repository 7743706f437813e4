package dev.mallard.replica;

import dev.mallard.store.journal.Journal;
import dev.mallard.store.journal.StoreWrite;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A stream's way to the disk, on its loop: commits become durable in order. If one fails, the
 * stream halts, so that nothing is acknowledged or signed.
 */
final class StreamJournal {
  private final Journal journal;
  private final StreamLoop loop;
  private List<StoreWrite> newest = List.of();
  private boolean isNewestUnderWay;

  StreamJournal(Journal journal, StreamLoop loop) {
    this.journal = journal;
    this.loop = loop;
  }

  /** Commits, then runs {@code then} on the loop. */
  void commit(List<StoreWrite> writes, Runnable then) {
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
   * Commits how far others are; only the newest word counts. One such commit is under way at a
   * time: while a disk hangs the world goes on, and nothing piles up ([G-4]).
   */
  void commitNewest(List<StoreWrite> writes) {
    newest = writes;
    if (!isNewestUnderWay) {
      commitNewest();
    }
  }

  private void commitNewest() {
    List<StoreWrite> writes = newest;
    newest = List.of();
    isNewestUnderWay = !writes.isEmpty();
    if (isNewestUnderWay) {
      commit(writes, this::commitNewest);
    }
  }

  private static Throwable causeOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }
}
