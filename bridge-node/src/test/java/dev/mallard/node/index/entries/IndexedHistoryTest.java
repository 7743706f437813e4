package dev.mallard.node.index.entries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IndexedHistoryTest {
  private static final StreamId IN = new StreamId(new RsmId(2), new RsmId(1));

  /**
   * In each case the Inbox has accepted five entries, of which only the first three have an
   * outcome.
   */
  @ParameterizedTest
  @CsvSource({
    "3,         , true,  false",
    "5,         , true,  true",
    "5, NOT_READ, true,  false",
    "5, PRUNED,   true,  false",
    "5, NOT_READ, false, false",
    "5, PRUNED,   false, true",
    "6, NOT_READ, false, true"
  })
  void anEntryIsPendingOnlyIfNoGapCanHideItsOutcome(
      long entry, IndexStatus.Reason gap, boolean predatesStart, boolean isPending) {
    List<IndexStatus.Gap> gaps = gap == null ? List.of() : List.of(new IndexStatus.Gap(1, 9, gap));
    IndexStatus status =
        new IndexStatus(
            List.of(new IndexStatus.StreamIndex(IN, OptionalLong.of(5), 3, List.of(), gaps)));
    assertEquals(
        isPending,
        new IndexedHistory(() -> status).isPending(new MessageId(IN, entry), predatesStart));
  }
}
