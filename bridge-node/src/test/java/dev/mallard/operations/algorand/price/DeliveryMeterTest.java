package dev.mallard.operations.algorand.price;

import static dev.mallard.operations.family.model.price.DeliveryTotals.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.algorand.price.DeliveryMeter.InboxCall;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class DeliveryMeterTest {
  private static final RsmId SOURCE = new RsmId(1);
  private static final DeliveryTotals MESSAGE = DeliveryTotals.ofEntry(0, BigInteger.TEN, 7, 5);

  private final DeliveryMeter meter = new DeliveryMeter(SOURCE, BigInteger.TWO, 2);

  private static InboxCall call(long gas, DeliveryTotals entry, AppEvent... events) {
    return new InboxCall(Address.ZERO, gas, entry, List.of(events));
  }

  private static AppEvent accepted(long first, long last) {
    return new AppEvent.Accepted(SOURCE, first, last, first, Hash32.ZERO);
  }

  private static AppEvent settled(RsmId source, long index) {
    return new AppEvent.Settled(source, index, Outcome.EXECUTED, BridgeAddress.ZERO, Bytes.EMPTY);
  }

  @Test
  void joinsACertificateWithItsEntriesAndTheirShareOfFillers() {
    meter.addOlderBlock(
        List.of(
            call(100, MESSAGE, settled(SOURCE, 3)),
            call(900, MESSAGE, settled(new RsmId(2), 2)),
            call(20, NONE)));
    meter.addOlderBlock(
        List.of(call(1, NONE, accepted(2, 3)), call(200, MESSAGE, settled(SOURCE, 2))));

    assertEquals(
        new DeliveryTotals(1, 311, BigInteger.valueOf(622), 2, BigInteger.valueOf(20), 14, 10),
        meter.totals().withMessages());
    assertEquals(NONE, meter.totals().withoutMessages());
  }

  @Test
  void skipsPendingEntriesAndStopsAtItsLimit() {
    meter.addOlderBlock(List.of(call(900, NONE, accepted(4, 4))));
    for (long index = 3; index > 0; index--) {
      meter.addOlderBlock(
          List.of(call(index, NONE, accepted(index, index), settled(SOURCE, index))));
    }

    assertTrue(meter.isFull());
    assertEquals(3 + 2, meter.totals().withoutMessages().gas());
    assertEquals(NONE, meter.totals().withMessages());
  }
}
