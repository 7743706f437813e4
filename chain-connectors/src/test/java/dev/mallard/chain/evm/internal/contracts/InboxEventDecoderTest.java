package dev.mallard.chain.evm.internal.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class InboxEventDecoderTest {
  private static final BlockHead BLOCK =
      new BlockHead(new BlockRef(9, Hash32.ZERO), Hash32.ZERO, 1_000);
  private static final String OUTCOMES_AT = "60";

  private static Bytes word(String hex) {
    return Bytes.fromHexString("0x" + "0".repeat(64 - hex.length()) + hex);
  }

  private static LogRecord log(Hash32 event, Bytes data) {
    return new LogRecord(
        BLOCK.ref(),
        Hash32.ZERO,
        0,
        1,
        BridgeAddress.ZERO,
        List.of(event, Hash32.ZERO),
        new AbiReader(data.toArrayUnsafe()));
  }

  /**
   * Decodes a receipt event that reports the given outcome for the local message whose index is
   * {@code first}, in hex.
   */
  private static Optional<InboxEvent> receipt(String first, int outcome) throws Exception {
    Bytes outcomes = Bytes.concatenate(Bytes.of(outcome), Bytes.wrap(new byte[31]));
    Bytes data = Bytes.concatenate(word(first), word(OUTCOMES_AT), word("0"), word("1"), outcomes);
    return InboxEventDecoder.decode(log(BridgeAbi.RECEIPT_RECEIVED, data), BLOCK);
  }

  @Test
  void anInvalidReceiptFromAByzantineChainIsSkipped() throws Exception {
    assertInstanceOf(InboxEvent.ReceiptReceived.class, receipt("7", 2).orElseThrow());
    assertEquals(Optional.empty(), receipt("7", 9));
    assertEquals(Optional.empty(), receipt("ffffffffffffffff", 2));
  }

  /** The Inbox emits the receipt that a Byzantine chain wrote, regardless of its length. */
  @Test
  @Tag("G-4")
  void aReceiptForMoreEntriesThanATransactionCanDeliverIsSkipped() throws Exception {
    int outcomes = InboxEventDecoder.OUTCOMES_MAX + 32;
    Bytes data =
        Bytes.concatenate(
            word("7"),
            word(OUTCOMES_AT),
            word("0"),
            word(Integer.toHexString(outcomes)),
            Bytes.repeat((byte) 1, outcomes));
    assertEquals(
        Optional.empty(), InboxEventDecoder.decode(log(BridgeAbi.RECEIPT_RECEIVED, data), BLOCK));
  }

  @Test
  void aMalformedDeliveredEventIsAnEndpointFault() {
    assertThrows(
        EndpointFaultException.class,
        () -> InboxEventDecoder.decode(log(BridgeAbi.DELIVERED, word("1")), BLOCK));
  }
}
