package dev.mallard.picsou.internal.deliver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("DLV-4")
final class ReceiptWaitTest {
  private final ReceiptWait wait = new ReceiptWait(1_000);

  private static OutboxEntry entry(int flags, int kind, long first, Outcome... outcomes) {
    Bytes payload =
        Bytes.concatenate(Bytes.of(kind), Bytes.ofUnsignedLong(first), Bytes.wrap(new byte[16]));
    for (Outcome outcome : outcomes) {
      payload = Bytes.concatenate(payload, Bytes.of(outcome.code()));
    }
    return new OutboxEntry(1, Bytes.EMPTY, Bytes.EMPTY, 0, flags, 0, BigInteger.ZERO, payload);
  }

  @Test
  void onlyTheBridgesReceiptsOfSuccessesMayWait() {
    OutboxEntry good = entry(OutboxEntry.SYSTEM, 1, 7, Outcome.EXECUTED, Outcome.EXECUTED);
    assertEquals(Optional.of(new SuccessReceipt(8, 4)), SuccessReceipt.in(List.of(good, good)));
    for (OutboxEntry other :
        List.of(
            entry(0, 1, 7, Outcome.EXECUTED),
            entry(OutboxEntry.SYSTEM, 2, 7, Outcome.EXECUTED),
            entry(OutboxEntry.SYSTEM, 1, 7),
            entry(OutboxEntry.SYSTEM, 1, 7, Outcome.EXECUTED, Outcome.FAILED),
            entry(OutboxEntry.SYSTEM, 1, 7, Outcome.EXPIRED))) {
      assertEquals(Optional.empty(), SuccessReceipt.in(List.of(other, good)));
    }
  }

  @Test
  void theWaitCountsFromItsFirstReceipt() {
    wait.onReceipts(1, new SuccessReceipt(1, 1));
    wait.onReceipts(2, new SuccessReceipt(2, 1));
    wait.onReceipts(3, new SuccessReceipt(3, 1));
    assertEquals(0, wait.due(1, 0, 5_000));
    assertEquals(0, wait.due(2, 0, 5_999));
    assertEquals(2, wait.reportedIndex());
    assertEquals(2, wait.due(2, 0, 6_000));
    assertEquals(2, wait.due(3, 0, 6_001));
    assertEquals(3, wait.due(3, 0, 7_001));
  }

  @Test
  void anotherBundleEndsTheWait() {
    wait.onReceipts(1, new SuccessReceipt(1, 1));
    wait.onReceipts(3, new SuccessReceipt(2, 1));
    assertEquals(0, wait.due(1, 0, 0));
    assertEquals(3, wait.due(3, 0, 1));
  }

  @Test
  void aBacklogEndsTheWait() {
    wait.onReceipts(1, new SuccessReceipt(63, 63));
    wait.onReceipts(2, new SuccessReceipt(64, 1));
    assertEquals(0, wait.due(1, 0, 0));
    assertEquals(2, wait.due(2, 0, 1));
  }

  @Test
  void aDeliveryByAReplicaThatDoesNotWaitStartsANewWait() {
    wait.onReceipts(1, new SuccessReceipt(1, 1));
    wait.onReceipts(2, new SuccessReceipt(2, 1));
    assertEquals(0, wait.due(1, 0, 0));
    assertEquals(1, wait.due(1, 1, 500));
    assertEquals(1, wait.due(2, 1, 1_200));
    assertEquals(1, wait.due(2, 0, 1_300), "a reorg makes the first due again");
  }
}
