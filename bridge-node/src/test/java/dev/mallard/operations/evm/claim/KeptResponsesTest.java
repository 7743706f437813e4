package dev.mallard.operations.evm.claim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Tests which of the responses that the Inbox stores for a retry counts as genuine, when the RPC
 * lacks the log of the message that they respond to.
 */
final class KeptResponsesTest {
  private static final MessageId ID = new MessageId(StreamId.parse("1-2"), 7);
  private static final BridgeAddress BRIDGE = BridgeAddress.fromHex("0x" + "bb".repeat(20));
  private static final BridgeAddress APPLICATION = BridgeAddress.fromHex("0x" + "aa".repeat(20));

  @Test
  void aRefundIsNeverTakenForGenuineWithoutItsTransfer() {
    LoggedEntry refund = failure(BRIDGE);
    LoggedEntry other = failure(APPLICATION);
    var responses = new KeptResponses(ID, Optional.empty(), List.of(refund, other), List.of());

    assertEquals(Optional.of(other), responses.genuine(BRIDGE));
    assertEquals(List.of(refund), responses.addressedTo(BRIDGE));
  }

  private static LoggedEntry failure(BridgeAddress sender) {
    // The kind, the message's index, the outcome, the sender and the length of the reason.
    Bytes payload =
        Bytes.concatenate(
            Bytes.of(2),
            Bytes.ofUnsignedLong(ID.index()),
            Bytes.of(2),
            Bytes.wrap(sender.toBytes()),
            Bytes.of(0, 0));
    return new LoggedEntry(
        ID.stream().reverse(),
        new OutboxEntry(
            1, Bytes.EMPTY, Bytes.EMPTY, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload),
        Hash32.ZERO);
  }
}
