package dev.mallard.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.bundle.Blocks;
import dev.mallard.store.journal.ConflictingWriteException;
import dev.mallard.store.journal.StoreWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StreamJournalTest {
  private final HandLoop loop = new HandLoop();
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
  void aCommitThatFailsLaterHaltsBeforeWhatItAllows() {
    journal.isQuick = false;
    commit(1);
    commit(2);
    journal.futures.getFirst().complete(null);
    journal.futures.getLast().completeExceptionally(new ConflictingWriteException("signed before"));
    loop.turn();
    assertEquals(List.of(), done, "no step begins after a halt");
    assertInstanceOf(ConflictingWriteException.class, loop.haltCause);
  }

  @Test
  @Tag("G-4")
  void whileTheDiskHangsOnlyTheNewestWordWaits() {
    journal.isQuick = false;
    for (int k = 1; k <= 100; k++) {
      disk.commitNewest(writes(k));
      loop.turn();
    }
    assertEquals(List.of(writes(1)), journal.taken);
    journal.isQuick = true;
    journal.futures.getFirst().complete(null);
    loop.turn();
    assertEquals(List.of(writes(1), writes(100)), journal.taken);
    disk.commitNewest(writes(101));
    assertEquals(writes(101), journal.taken.getLast());
  }
}
