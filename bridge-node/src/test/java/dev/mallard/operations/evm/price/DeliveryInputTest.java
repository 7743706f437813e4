package dev.mallard.operations.evm.price;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint64;

final class DeliveryInputTest {
  private static final String ZERO_ADDRESS = BridgeAddress.ZERO.toHex();

  private static Inbox.Entry entry(int flags, long gasLimit, long fee, int bytes) {
    return new Inbox.Entry(
        BigInteger.ONE,
        ZERO_ADDRESS,
        ZERO_ADDRESS,
        BigInteger.valueOf(gasLimit),
        BigInteger.valueOf(flags),
        BigInteger.ZERO,
        BigInteger.valueOf(fee),
        new byte[bytes]);
  }

  private static String call() {
    List<Inbox.Entry> entries =
        List.of(
            entry(0, 1, 1, 1),
            entry(0, 20_000, 700, 33),
            entry(OutboxEntry.SYSTEM, 0, 0, 90),
            entry(OutboxEntry.ANSWER, 50_000, 4_000, 0));
    Inbox.Certificate certificate =
        new Inbox.Certificate(
            BigInteger.ONE, BigInteger.ONE, new byte[32], new byte[1], new byte[64]);
    return FunctionEncoder.encode(
        new Function(
            "deliver",
            List.of(new Uint64(2), new DynamicArray<>(Inbox.Entry.class, entries), certificate),
            List.of()));
  }

  @Test
  void skippedEntriesAndSystemEntriesAreNotCounted() throws IOException {
    assertEquals(
        new DeliveryTotals(0, 0, BigInteger.ZERO, 2, BigInteger.valueOf(4_700), 70_000, 33 + 1_024),
        DeliveryInput.messages(call(), 3));
  }

  @Test
  void malformedCallDataIsRefused() {
    String call = call();
    assertThrows(IOException.class, () -> DeliveryInput.messages(call, 5));
    for (String wrong : List.of("0x", "text", call.substring(0, 600), "0x" + "ff".repeat(200))) {
      assertThrows(IOException.class, () -> DeliveryInput.messages(wrong, 3), wrong);
    }
  }
}
