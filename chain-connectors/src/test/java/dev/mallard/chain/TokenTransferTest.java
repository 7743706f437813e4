package dev.mallard.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class TokenTransferTest {
  /** A transfer without a call, packed as by TransferPayload.sol. */
  private static final Bytes PLAIN =
      Bytes.fromHexString(
          "0x0000000000007a69"
              + "11".repeat(20)
              + "0".repeat(62)
              + "2a"
              + "22".repeat(20)
              + "33".repeat(20));

  private static BridgeAddress address(String digits) {
    return BridgeAddress.fromHex("0x" + digits.repeat(20));
  }

  @Test
  void decodesTheContractEncoding() {
    TokenTransfer transfer = TokenTransfer.read(PLAIN).orElseThrow();
    assertEquals(31337, transfer.homeChain());
    assertEquals(address("11"), transfer.homeToken());
    assertEquals(BigInteger.valueOf(42), transfer.amount());
    assertEquals(address("22"), transfer.refundTo());
    assertEquals(address("33"), transfer.recipient());
    assertFalse(transfer.hasCall());
    assertEquals(List.of(address("22"), address("33")), transfer.accounts());
  }

  @Test
  void transferWithACallIncludesTheSender() {
    Bytes call = Bytes.concatenate(PLAIN, Bytes.fromHexString("0x" + "44".repeat(20) + "abcdef"));
    TokenTransfer transfer = TokenTransfer.read(call).orElseThrow();
    assertTrue(transfer.hasCall());
    assertEquals(address("44"), transfer.sender());
    assertEquals(List.of(address("44"), address("22"), address("33")), transfer.accounts());
  }

  @Test
  void truncatedPayloadIsNotATransfer() {
    for (int length : new int[] {0, 99}) {
      assertEquals(Optional.empty(), TokenTransfer.read(PLAIN.slice(0, length)));
    }
    assertEquals(Optional.empty(), TokenTransfer.read(Bytes.concatenate(PLAIN, Bytes.of(1, 2, 3))));
  }
}
