package dev.mallard.picsou.internal.replica.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.journal.ConflictingWriteException;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.FakeJournal;
import dev.mallard.picsou.internal.replica.ManualLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StreamJournalTest {
  private final ManualLoop loop = new ManualLoop();
  private final FakeJournal journal = new FakeJournal();
  private final StreamJournal disk = new StreamJournal(journal, loop);
  private final List<Integer> done = new ArrayList<>();

  private static List<StoreWrite> writes(int number) {
    return List.of(new StoreWrite.QuackFrontier(Blocks.STREAM, number, Map.of()));
  }

  private void commit(int number) {
    disk.commit(writes(number), () -> done.add(number));
  }

  @Test
  @Tag("G-3")
  void aFailedCommitHaltsTheStreamBeforeAnyCallbackRuns() {
    journal.isAutoCompleting = false;
    commit(1);
    commit(2);
    journal.futures.getFirst().complete(null);
    journal.futures.getLast().completeExceptionally(new ConflictingWriteException("signed before"));
    loop.runPending();
    assertEquals(List.of(), done, "no step begins after a halt");
    assertInstanceOf(ConflictingWriteException.class, loop.haltCause);
  }

  @Test
  @Tag("G-4")
  void whileTheDiskHangsOnlyTheNewestFrontierIsQueued() {
    journal.isAutoCompleting = false;
    for (int k = 1; k <= 100; k++) {
      disk.commitNewest(writes(k));
      loop.runPending();
    }
    assertEquals(List.of(writes(1)), journal.commits);
    journal.isAutoCompleting = true;
    journal.futures.getFirst().complete(null);
    loop.runPending();
    assertEquals(List.of(writes(1), writes(100)), journal.commits);
    disk.commitNewest(writes(101));
    assertEquals(writes(101), journal.commits.getLast());
  }
}
