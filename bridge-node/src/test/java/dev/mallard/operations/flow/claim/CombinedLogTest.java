package dev.mallard.operations.flow.claim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the search through a stream of six entries, of which four are delivered. */
final class CombinedLogTest {
  /** Returns a log that has only the given entries. */
  private static EntryLog having(String name, long first, long newest) {
    return (last, match) -> {
      Optional<LoggedEntry> found =
          LongStream.iterate(Math.min(last, newest), index -> index >= first, index -> index - 1)
              .mapToObj(CombinedLogTest::entry)
              .filter(match)
              .findFirst();
      if (found.isEmpty() && first > 1) {
        throw new IOException(name + " has pruned");
      }
      return found;
    };
  }

  private static LoggedEntry entry(long index) {
    return new LoggedEntry(
        StreamId.parse("1-2"),
        new OutboxEntry(index, Bytes.EMPTY, Bytes.EMPTY, 0, 0, 0, BigInteger.ZERO, Bytes.EMPTY),
        Hash32.ZERO);
  }

  private static EntryLog log(long sourceFirst, long destinationFirst) {
    return new CombinedLog(
        having("source", sourceFirst, 6), 6, having("destination", destinationFirst, 4), 4);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "5, 1", "1, 3", "1, 5"})
  void offersEachEntryOnceIfEitherChainHasIt(long sourceFirst, long destinationFirst)
      throws IOException {
    List<Long> offered = new ArrayList<>();

    assertEquals(
        Optional.empty(),
        log(sourceFirst, destinationFirst)
            .newest(Long.MAX_VALUE, entry -> !offered.add(entry.index())));

    assertEquals(List.of(6L, 5L, 4L, 3L, 2L, 1L), offered);
    assertEquals(List.of(entry(4), entry(5)), log(sourceFirst, destinationFirst).range(4, 5));
  }

  @Test
  void findsNoEntryBeyondTheEndOfTheStream() throws IOException {
    assertEquals(Optional.of(entry(6)), log(5, 1).find(6));
    assertEquals(Optional.empty(), log(5, 1).find(7));
    assertThrows(IOException.class, () -> log(6, 1).find(5));
  }

  @Test
  void aPrunedUndeliveredEntryHidesNoEarlierOneAndIsNeverTakenForAbsent() throws IOException {
    EntryLog log = log(6, 1);

    assertEquals(Optional.of(entry(2)), log.newest(6, entry -> entry.index() == 2));
    assertEquals(
        "source has pruned, or wait until its entries are delivered",
        assertThrows(IOException.class, () -> log.newest(6, _ -> false)).getMessage());
    assertThrows(IOException.class, () -> log.at(5));
    assertThrows(IOException.class, () -> log.range(3, 6));
  }

  @Test
  void givesBothReasonsIfNeitherChainHasAnEntry() {
    assertEquals(
        "destination has pruned; and source has pruned",
        assertThrows(IOException.class, () -> log(5, 3).at(2)).getMessage());
  }
}
