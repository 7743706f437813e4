package dev.mallard.picsou.internal.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class CommitQueueTest {
  @Test
  @Tag("G-4")
  void exceedingTheHardLimitReturnsADescriptiveError() {
    CommitQueue queue = new CommitQueue("a-folder", StoreLimits.defaults(), new StoreMetrics());
    for (int i = 0; i < CommitQueue.COMMITS_MAX; i++) {
      assertEquals(Optional.empty(), queue.add(QueuedCommit.of(List.of())));
    }
    RuntimeException bug = queue.add(QueuedCommit.of(List.of())).orElseThrow();
    assertTrue(
        bug.getMessage()
            .startsWith("store a-folder: 524288 commits of 0 bytes are queued for writing"),
        bug.getMessage());
    queue.release(queue.takeGroup());
    assertEquals(Optional.empty(), queue.add(QueuedCommit.of(List.of())));
  }
}
