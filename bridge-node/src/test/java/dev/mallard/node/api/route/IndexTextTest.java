package dev.mallard.node.api.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.node.api.json.IndexJson;
import dev.mallard.node.api.json.IndexJson.Gap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class IndexTextTest {
  @Test
  void eachStreamShowsItsProgressAndItsGapsByReason() {
    List<Gap> unread = List.of(new Gap(1, 20, "not-read"), new Gap(31, 40, "not-read"));
    List<Gap> pruned = List.of(new Gap(5, 5, "pruned"));
    String text =
        IndexText.of(
            List.of(
                new IndexJson("1-2", true, Optional.of(100L), 70, unread, pruned),
                new IndexJson("2-1", false, Optional.of(3L), 3, List.of(), pruned),
                new IndexJson("1-3", false, Optional.of(3L), 3, List.of(), List.of()),
                new IndexJson("3-1", true, Optional.empty(), 0, List.of(), List.of())));
    assertEquals(
        List.of(
            "INDEX MESSAGES HISTORY GAPS",
            "1-2 70 of 100 indexing 30 messages not-read, 1 block pruned",
            "2-1 3 of 3 partial 1 block pruned",
            "1-3 3 of 3 complete",
            "3-1 - indexing"),
        text.strip().lines().map(line -> line.strip().replaceAll(" +", " ")).toList());
  }
}
