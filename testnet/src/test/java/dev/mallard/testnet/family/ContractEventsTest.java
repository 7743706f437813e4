package dev.mallard.testnet.family;

import static dev.mallard.testnet.family.ContractReadersTest.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.internal.contracts.CouncilReader;
import dev.mallard.chain.evm.internal.contracts.EventType;
import dev.mallard.chain.evm.internal.contracts.GasPoolReader;
import dev.mallard.chain.evm.internal.contracts.GatewayReader;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.TypeEncoder;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Event;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Bytes32;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** Compares every event of the EVM contracts' readers with the generated wrappers. */
@SuppressWarnings("rawtypes") // web3j's API uses the raw Type.
final class ContractEventsTest {

  private static final Hash32 HASH = Hash32.fromHex("0x" + "5a".repeat(32));

  @Test
  void theEventsOfTheBridge() throws Exception {
    sameEvent(
        OutboxReader.PRICE_SET,
        Outbox.PRICESET_EVENT,
        Outbox::getPriceSetEventFromLog,
        e -> List.of(e.weiPerGas, e.messageGas));
    sameEvent(
        OutboxReader.CLAIM_OPENED,
        Outbox.CLAIMOPENED_EVENT,
        Outbox::getClaimOpenedEventFromLog,
        e -> List.of(e.chain, e.cause, e.subject));
    sameEvent(
        OutboxReader.CANCELLATION_DEFERRED,
        Outbox.CANCELLATIONDEFERRED_EVENT,
        Outbox::getCancellationDeferredEventFromLog,
        e -> List.of(e.cause));
    sameEvent(
        InboxReader.DELIVERED,
        Inbox.DELIVERED_EVENT,
        Inbox::getDeliveredEventFromLog,
        e -> List.of(e.firstIndex, e.count, e.sequence, e.acc, e.submitter, e.outcomes));
    sameEvent(
        InboxReader.ANSWER_RECEIVED,
        Inbox.ANSWERRECEIVED_EVENT,
        Inbox::getAnswerReceivedEventFromLog,
        e -> List.of(e.index, e.outcome, e.answer, e.handled, e.entry));
    sameEvent(
        InboxReader.ENTRY_FAILED,
        Inbox.ENTRYFAILED_EVENT,
        Inbox::getEntryFailedEventFromLog,
        e -> List.of(e.reason));
    sameEvent(
        InboxReader.UNWOUND,
        Inbox.UNWOUND_EVENT,
        Inbox::getUnwoundEventFromLog,
        e -> List.of(e.count));
    sameEvent(
        TokenBridgeReader.HOME_REGISTERED,
        TokenBridge.HOMEREGISTERED_EVENT,
        TokenBridge::getHomeRegisteredEventFromLog,
        e -> List.of(e.token));
    sameEvent(
        TokenBridgeReader.BRIDGED_REGISTERED,
        TokenBridge.BRIDGEDREGISTERED_EVENT,
        TokenBridge::getBridgedRegisteredEventFromLog,
        e -> List.of(e.homeChain, e.homeToken, e.token));
    sameEvent(
        TokenBridgeReader.TRANSFER_SENT,
        TokenRoute.TRANSFERSENT_EVENT,
        TokenRoute::getTransferSentEventFromLog,
        e -> List.of(e.index, e.sender, e.recipient, e.amount));
  }

  @Test
  void theEventsOfApplicationsAndCouncils() throws Exception {
    sameEvent(
        TokenRouteReader.TRANSFER_REJECTED,
        TokenRoute.TRANSFERREJECTED_EVENT,
        TokenRoute::getTransferRejectedEventFromLog,
        e -> List.of(e.source, e.index, e.transfer, e.message));
    sameEvent(
        TokenRouteReader.RESERVE_FUNDED,
        TokenRoute.RESERVEFUNDED_EVENT,
        TokenRoute::getReserveFundedEventFromLog,
        e -> List.of(e.amount));
    sameEvent(
        TokenRouteReader.INHERITED,
        TokenRoute.INHERITED_EVENT,
        TokenRoute::getInheritedEventFromLog,
        e -> List.of(e.amount));
    sameEvent(
        TokenRouteReader.HANDED_OVER,
        TokenRoute.HANDEDOVER_EVENT,
        TokenRoute::getHandedOverEventFromLog,
        e -> List.of(e.amount));
    sameEvent(
        GatewayReader.MESSAGE_FAILED,
        Gateway.MESSAGEFAILED_EVENT,
        Gateway::getMessageFailedEventFromLog,
        e -> List.of(e.source, e.index, e.receiveId, e.gateway, e.entryHash, e.envelope, e.reason));
    sameEvent(
        GatewayReader.PAYMENT_DUE,
        Gateway.PAYMENTDUE_EVENT,
        Gateway::getPaymentDueEventFromLog,
        e -> List.of(e.sendId, e.destination, e.gas, e.envelope));
    sameEvent(
        GatewayReader.MESSAGE_DISPATCHED,
        Gateway.MESSAGEDISPATCHED_EVENT,
        Gateway::getMessageDispatchedEventFromLog,
        e -> List.of(e.destination, e.index));
    sameEvent(
        GasPoolReader.PEER_SET,
        GasPool.PEERSET_EVENT,
        GasPool::getPeerSetEventFromLog,
        e -> List.of(e.chain, e.peer));
    sameEvent(
        GasPoolReader.GAS_BOUGHT,
        GasPool.GASBOUGHT_EVENT,
        GasPool::getGasBoughtEventFromLog,
        e -> List.of(e.destination, e.index, e.buyer));
    sameEvent(
        TokenBridgeReader.TRANSFER_DEPARTED,
        TokenBridge.TRANSFERSENT_EVENT,
        TokenBridge::getTransferSentEventFromLog,
        e -> List.of(e.destination, e.index, e.sender));
    sameEvent(
        CouncilReader.AGREED,
        Council.AGREED_EVENT,
        Council::getAgreedEventFromLog,
        e -> List.of(e.id, e.bridgeKey, e.agrees, e.readyAt));
  }

  /** Compares the decoders on a log whose arguments all differ. */
  private static <T> void sameEvent(
      EventType<?> type, Event event, Function<Log, T> wrapper, Function<T, Object> fields)
      throws Exception {
    List<String> topics = new ArrayList<>(List.of(EventEncoder.encode(event)));
    List<Type> data = new ArrayList<>();
    int number = 1;
    for (TypeReference<Type> parameter : event.getParameters()) {
      Type value = sample(parameter.getClassType(), ++number);
      if (parameter.isIndexed()) {
        topics.add("0x" + TypeEncoder.encode(value));
      } else {
        data.add(value);
      }
    }
    String hex = "0x" + FunctionEncoder.encodeConstructor(data);
    Log log =
        new Log(
            false,
            "0x0",
            "0x0",
            HASH.toHex(),
            HASH.toHex(),
            "0x1",
            BridgeAddress.ZERO.toHex(),
            hex,
            null,
            topics);
    assertEquals(texts(fields.apply(wrapper.apply(log))), texts(type.decode(log)), event.getName());
  }

  private static Type sample(Class<?> type, int number) throws ReflectiveOperationException {
    byte[] bytes = Numeric.toBytesPadded(BigInteger.valueOf(number), 32);
    return switch (type.getSimpleName()) {
      case "Bool" -> new Bool(true);
      case "Bytes32" -> new Bytes32(bytes);
      case "DynamicBytes" -> new DynamicBytes(bytes);
      default ->
          (Type) type.getConstructor(BigInteger.class).newInstance(BigInteger.valueOf(number));
    };
  }
}
