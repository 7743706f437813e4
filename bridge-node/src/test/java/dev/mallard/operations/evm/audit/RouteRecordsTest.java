package dev.mallard.operations.evm.audit;

import static java.math.BigInteger.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.model.audit.RouteAccounts.Omitted;
import dev.mallard.operations.family.model.audit.RouteAccounts.Payment;
import dev.mallard.operations.family.model.audit.RouteAccounts.Sent;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that an audit holds only a bounded number of a token route's records, such as its transfers
 * and payments.
 */
final class RouteRecordsTest {
  private static final BridgeAddress ACCOUNT = BridgeAddress.ZERO;

  @Test
  void theOldestRecordsOfEachKindAreDroppedAndNoted() {
    RouteRecords records = new RouteRecords(2);
    for (long index = 1; index <= 5; index++) {
      Hash32 key = Hash32.fromHex("0x" + Long.toString(index).repeat(64));
      MessageId id = new MessageId(new StreamId(new RsmId(1), new RsmId(2)), index);
      records.onSent(new Sent(new RouteTransfer(id, ONE, ACCOUNT, ACCOUNT), key, ACCOUNT));
      records.onPaid(new Payment(10 + index, false, ACCOUNT, ONE, Optional.empty()));
      records.onDelayed(index, new RouteRecords.Delay(true, 20 + index, true));
      records.onRejected(key, 40 - index, index);
    }

    assertEquals(new Omitted(12, 3, 13, 23, 39), records.omitted());
    assertEquals(Set.of(4L, 5L), records.sent().keySet());
    assertEquals(List.of(14L, 15L), records.paid().stream().map(Payment::index).toList());
    assertEquals(Set.of(4L, 5L), Set.copyOf(records.rejections().values()));
    assertEquals(2, records.waiting().size());
  }

  @Test
  void aDroppedPaymentWithTheIndexZeroIsNoted() {
    RouteRecords records = new RouteRecords(1);
    records.onPaid(new Payment(0, false, ACCOUNT, ONE, Optional.empty()));
    records.onPaid(new Payment(1, false, ACCOUNT, ONE, Optional.empty()));
    assertEquals(1, records.omitted().count());
  }
}
