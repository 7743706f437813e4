package dev.mallard.testnet.family;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Compares a destination's {@link DeliveryLog} with the source. */
final class DeliveryLogCheck {
  private DeliveryLogCheck() {}

  /** Checks a message that is the last entry of its delivery, in the first epoch. */
  static void assertHolds(MessageId id, History source, History destination) throws IOException {
    DeliveryLog deliveries = destination.deliveries(id.stream().source()).orElseThrow();
    LoggedEntry sent = source.entries(id.stream()).at(id.index());
    long block = destination.arrival(id, Optional.empty()).found().orElseThrow().mark().block();
    DeliveryLog.Page page = deliveries.endingAt(block);
    List<OutboxEntry> settled = page.settled();
    while (page.deliveries().isEmpty() && page.previousBlock() >= 0) {
      page = deliveries.endingAt(page.previousBlock());
    }
    DeliveryLog.Logged delivery = page.deliveries().getLast();
    DeliveryLog.Contents contents = deliveries.contents(delivery);

    assertEquals(sent.index(), delivery.last());
    assertEquals(sent.acc(), delivery.acc());
    assertEquals(1, contents.epoch());
    if (contents.hashes().isEmpty()) {
      assertEquals(sent.entry(), contents.entries().getLast());
      assertEquals(sent, destination.entries(id.stream()).at(id.index()));
    } else {
      assertEquals(delivery.last() - delivery.first() + 1, contents.hashes().size());
      assertEquals(sent.hash(), contents.hashes().getLast());
      assertEquals(
          List.of(sent.entry()),
          settled.stream().filter(entry -> entry.index() == id.index()).toList());
    }
  }
}
