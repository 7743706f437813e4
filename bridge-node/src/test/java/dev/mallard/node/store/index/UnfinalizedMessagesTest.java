package dev.mallard.node.store.index;

import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.UnfinalEntries;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class UnfinalizedMessagesTest {
  private static final Bytes ACCOUNT = Bytes.wrap(address(1).toBytes());

  private final UnfinalizedMessages messages = new UnfinalizedMessages();
  private final UnfinalEntries first = block(10, 1, 2);
  private final UnfinalEntries second = block(11, 3);

  /** Returns a block in which one transaction sends all the given messages. */
  private static UnfinalEntries block(long number, long... indexes) {
    List<OutboxEntry> entries =
        LongStream.of(indexes)
            .mapToObj(i ->
                new OutboxEntry(i, ACCOUNT, ACCOUNT, 50_000, 0, 0, BigInteger.ONE, Bytes.of(1)))
            .toList();
    return new UnfinalEntries(
        OUT,
        new BlockRef(number, hash(number)),
        1_000 * number,
        entries,
        entries.stream().map(entry -> hash(number)).toList());
  }

  /** Replaces the unfinalized blocks, and returns the indexes that are reported as changed. */
  private List<Long> replace(UnfinalEntries... blocks) {
    return messages.replace(List.of(blocks), new TokenBridges()).stream()
        .flatMap(change -> LongStream.rangeClosed(change.first(), change.last()).boxed())
        .distinct()
        .sorted()
        .toList();
  }

  private List<Long> listed() {
    return messages.newestFirst().stream().map(MessageRecord::index).toList();
  }

  @Test
  void messagesAreListedNewestFirstWithTheirBlocksTimeAndTransaction() {
    assertEquals(List.of(1L, 2L, 3L), replace(first, second));
    assertEquals(List.of(3L, 2L, 1L), listed());
    MessageRecord newest = messages.newestFirst().getFirst();
    assertEquals(Map.of(MessageStage.SENT, 11_000L), newest.status().times());
    assertEquals(Optional.of(hash(11)), newest.sourceTransaction());
  }

  @Test
  void aBlockThatIsOfferedAgainIsNeitherReadNorReportedAgain() {
    replace(first);
    MessageRecord oldest = messages.newestFirst().getLast();
    assertEquals(List.of(3L), replace(first, second));
    assertEquals(List.of(), replace(first, second));
    assertSame(oldest, messages.newestFirst().getLast());
  }

  @Test
  void anEqualCopyOfABlockChangesNothing() {
    replace(first);
    assertEquals(List.of(), replace(block(10, 1, 2)));
    assertEquals(List.of(2L, 1L), listed());
  }

  @Test
  void removedMessagesAreReportedOnce() {
    replace(first, second);
    assertEquals(List.of(1L, 2L), replace(second));
    assertEquals(List.of(3L), listed());
    assertEquals(List.of(3L), replace());
    assertEquals(List.of(), replace());
    assertEquals(List.of(), listed());
  }

  @Test
  void aReorgReplacesAMessageWithoutChangingAnEarlierSnapshot() {
    replace(first, second);
    List<MessageRecord> before = messages.newestFirst();
    assertEquals(List.of(3L), replace(first, block(12, 3)));
    assertEquals(Optional.of(hash(12)), messages.newestFirst().getFirst().sourceTransaction());
    assertEquals(Optional.of(hash(11)), before.getFirst().sourceTransaction());
  }
}
