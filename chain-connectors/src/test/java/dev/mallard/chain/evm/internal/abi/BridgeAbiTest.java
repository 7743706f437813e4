package dev.mallard.chain.evm.internal.abi;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.INBOX;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.OUTBOX;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;
import static java.math.BigInteger.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.Selectors;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.web3j.abi.EventEncoder;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * Checks that the wrappers, which are generated from the current contracts, remain compatible with
 * version 1 contracts.
 */
final class BridgeAbiTest {
  private static final String KEY = BridgeAddress.ZERO.toHex();
  private static final byte[] WORD = new byte[32];

  @Test
  void eventsHaveTheTopicsOfVersion1() {
    assertTopic(
        "Sent(uint64,uint64,address,address,uint32,uint8,uint64,uint96,bytes,bytes32)",
        BridgeAbi.SENT);
    assertTopic(
        "Delivered(uint64,uint64,uint64,uint64,bytes32,address,bytes)", BridgeAbi.DELIVERED);
    assertTopic("EntryFailed(uint64,uint64,bytes)", BridgeAbi.ENTRY_FAILED);
    assertTopic("Retried(uint64,uint64)", BridgeAbi.RETRIED);
    assertTopic("ReceiptReceived(uint64,uint64,bytes,uint256)", BridgeAbi.RECEIPT_RECEIVED);
    assertTopic("AnswerReceived(uint64,uint64,uint8,bytes,bool,uint64)", BridgeAbi.ANSWER_RECEIVED);
    assertTopic(
        "TransferDelayed(uint64,uint64,uint256,uint256)",
        BridgeAbi.topic(TokenBridge.TRANSFERDELAYED_EVENT));
    assertTopic(
        "DelayedReleased(uint256,address,address,uint256)",
        BridgeAbi.topic(TokenBridge.DELAYEDRELEASED_EVENT));
    assertTopic(
        "DelayedCancelled(uint256,address,address,uint256)",
        BridgeAbi.topic(TokenBridge.DELAYEDCANCELLED_EVENT));
    assertTopic(
        "TransferRefunded(uint64,uint64,address,address,uint256)",
        BridgeAbi.topic(TokenBridge.TRANSFERREFUNDED_EVENT));
  }

  @Test
  void callsHaveTheSelectorsOfVersion1() {
    Bytes party = Bytes.wrap(BridgeAddress.ZERO.toBytes());
    Inbox.Entry entry =
        InboxCalls.entry(new OutboxEntry(1, party, party, 0, 0, -1, ONE, Bytes.EMPTY));
    assertSelector(
        "deliver(uint64,(uint64,address,address,uint32,uint8,uint64,uint96,bytes)[],(uint64,uint64,bytes32,bytes,bytes))",
        INBOX.deliver(ONE, List.of(entry), new Inbox.Certificate(ONE, ONE, WORD, WORD, WORD)));
    assertSelector(
        "report((uint64,uint64,uint64,uint64,bytes32,bytes32),bytes)",
        REGISTRY.report(new StakeRegistry.Attestation(ONE, ONE, ONE, ONE, WORD, WORD), WORD));
    assertSelector(
        "noteFormerAcc(uint64,uint64,bytes32,bytes32[])",
        REGISTRY.noteFormerAcc(ONE, ONE, WORD, List.of(WORD)));
    assertSelector("stream(uint64)", OUTBOX.stream(ONE));
    assertSelector("feesHeld(uint64)", OUTBOX.feesHeld(ONE));
    assertSelector("firstEpoch(uint64)", OUTBOX.firstEpoch(ONE));
    assertSelector("inboxAt(uint64)", OUTBOX.inboxAt(ONE));
    assertSelector("inbox()", OUTBOX.inbox());
    assertSelector("stream(uint64)", INBOX.stream(ONE));
    assertSelector("tableEnd(uint64)", INBOX.tableEnd(ONE));
    assertSelector("stakeTable(uint64,uint64)", INBOX.stakeTable(ONE, ONE));
    assertSelector("outbox()", INBOX.outbox());
    assertSelector("noteAcc(uint64)", REGISTRY.noteAcc(ONE));
    assertSelector("accAt(uint64,uint64)", REGISTRY.accAt(ONE, ONE));
    assertSelector("ownerOf(address)", REGISTRY.ownerOf(KEY));
    assertSelector("bondFreeAt(address)", REGISTRY.bondFreeAt(KEY));
    assertSelector("links(address)", REGISTRY.links(KEY));
    assertSelector("nodes(address)", REGISTRY.nodes(KEY));
    assertSelector("noteLosses(uint256)", REGISTRY.noteLosses(ONE));
    assertSelector("awake()", REGISTRY.awake());
    assertSelector("endEpoch()", REGISTRY.endEpoch());
    assertSelector("epoch()", REGISTRY.epoch());
    assertSelector("epochs(uint64)", REGISTRY.epochs(ONE));
    assertSelector("epochSecondsMin()", REGISTRY.epochSecondsMin());
    assertSelector("epochSecondsMax()", REGISTRY.epochSecondsMax());
    assertSelector("table(uint64)", REGISTRY.table(ONE));
    assertSelector("tableUpdate(uint64)", REGISTRY.tableUpdate(ONE));
  }

  private static void assertTopic(String signature, Hash32 topic) {
    assertEquals(EventEncoder.buildEventSignature(signature), topic.toHex(), signature);
  }

  private static void assertSelector(String signature, RemoteFunctionCall<?> call) {
    assertEquals(Selectors.of(signature), call.encodeFunctionCall().substring(0, 10), signature);
  }
}
