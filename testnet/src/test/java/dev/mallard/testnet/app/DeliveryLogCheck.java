package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.family.History;
import dev.mallard.family.model.claim.LoggedEntry;
import dev.mallard.family.model.stream.DeliveryLog;
import java.io.IOException;
import java.util.Optional;

/** Compares a destination's {@link DeliveryLog}, if its family has one, with the source. */
final class DeliveryLogCheck {
  private DeliveryLogCheck() {}

  /** Checks a message that is the last entry of its delivery. */
  static void assertHolds(MessageId id, History source, History destination) throws IOException {
    DeliveryLog deliveries = destination.deliveries(id.stream().source()).orElse(null);
    if (deliveries == null) {
      return;
    }
    LoggedEntry sent = source.entries(id.stream()).at(id.index());
    long block = destination.arrival(id, Optional.empty()).found().orElseThrow().mark().block();
    DeliveryLog.Logged delivery = deliveries.endingAt(block).deliveries().getLast();

    assertEquals(sent.index(), delivery.last());
    assertEquals(sent.acc(), delivery.acc());
    assertEquals(sent.entry(), deliveries.contents(delivery).entries().getLast());
    assertEquals(sent, destination.entries(id.stream()).at(id.index()));
  }
}
