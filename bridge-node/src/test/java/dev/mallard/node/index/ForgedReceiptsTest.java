package dev.mallard.node.index;

import static dev.mallard.node.index.FakeHistory.head;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the message index with forged receipts and responses, which can refer to a message by any
 * unsigned 64-bit number.
 */
final class ForgedReceiptsTest {
  @ParameterizedTest
  @ValueSource(
      longs = {0, -1, Long.MIN_VALUE, Long.MAX_VALUE - 2, Long.MAX_VALUE - 1, Long.MAX_VALUE})
  void anImpossibleIndexLeavesTheIndexWorking(long first, @TempDir Path folder) throws IOException {
    try (IndexedNode node = new IndexedNode(folder)) {
      for (long block = 1; block <= 3; block++) {
        List<InboxEvent> events =
            List.of(
                receipt(block, first, 1),
                receipt(block, first - 2, 3),
                receipt(block, first, 3),
                unhandled(block, first));
        node.log().onLatest(events, 1);
        assertTrue(node.log().fill(block, block, events));
        node.restart();
      }
      assertTrue(node.log().fill(4, 4, List.of(unhandled(4, 1))));

      assertTrue(node.index().coverage(IN).blocks().missing(1, 4).isEmpty());
      assertTrue(node.index().finalReceipt(OUT, 1).isPresent());
      assertEquals(4L, node.index().unhandledResponses(OUT).get(1L));
    }
  }

  private static InboxEvent receipt(long block, long first, int size) {
    return new InboxEvent.ReceiptReceived(
        head(block), Hash32.ZERO, first, Collections.nCopies(size, Outcome.EXECUTED));
  }

  private static InboxEvent unhandled(long block, long index) {
    return new InboxEvent.AnswerReceived(
        head(block), Hash32.ZERO, index, Outcome.FAILED, Bytes.EMPTY, /* handled= */ false, block);
  }
}
