package dev.mallard.operations.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.EvmReceipt;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.internal.contracts.GatewayReader;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.EventLogs;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.family.History.GatewayResult;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.DefaultBlockParameterNumber;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Reads a message's details from the receipts of the transactions that sent and delivered it, with
 * at most four RPC requests. Reading them on demand saves the bridge node from storing payloads.
 * The chains' clients must limit the size of responses, because third parties control how much a
 * transaction logs ([G-4]).
 */
public final class MessageReceipts {
  private static final BigInteger NEVER = BigInteger.valueOf(Long.MAX_VALUE);

  private static final long NO_BLOCK = -1;

  private static final ContractErrors ERRORS = new ContractErrors();

  private MessageReceipts() {}

  /** Decodes the revert data of a message's recipient. */
  public static BridgeGuide.Revert explain(Bytes data) {
    return new BridgeGuide.Revert(
        ERRORS.nameOf(data.toArrayUnsafe()), ERRORS.explain(data.toArrayUnsafe()));
  }

  /**
   * Returns a message's details as the source chain shows them, or empty if the transaction {@code
   * sentIn} did not send that message.
   */
  public static Optional<MessageDetails> sending(DeployedChain source, MessageId id, Hash32 sentIn)
      throws IOException {

    Optional<EvmReceipt> sending = source.chain().blocks().receipt(sentIn);
    if (sending.isEmpty()) {
      return Optional.empty();
    }
    List<Log> sent = EventLogs.of(sending.get().logs(), source.file().outbox(), Outbox.SENT_EVENT);
    BigInteger destination = BigInteger.valueOf(id.stream().destination().value());
    return SentSearch.in(sent, source.file(), destination).stream()
        .filter(candidate -> candidate.id().equals(id))
        .findFirst()
        .map(own ->
            MessageDetails.ofSending(
                own.entry(),
                transferSender(id, sending.get(), source),
                Optional.empty(),
                cost(sending.get(), sent.size())));
  }

  /** Adds the details that the destination shows. */
  public static MessageDetails delivery(
      DeployedChain destination, MessageId id, MessageDetails sent, Optional<Hash32> deliveredIn)
      throws IOException {

    OutboxEntry entry = sent.entry();
    Optional<EvmReceipt> delivery =
        deliveredIn.isEmpty()
            ? Optional.empty()
            : destination.chain().blocks().receipt(deliveredIn.get());
    Optional<BridgeAddress> gateway = destination.file().gateway();
    Optional<GatewayResult> behindGateway =
        delivery.isEmpty() || gateway.isEmpty()
            ? Optional.empty()
            : gatewayResult(destination, id, gateway.get(), delivery.get(), NO_BLOCK);
    return sent.withDelivery(
        delivery.map(receipt -> cost(receipt, deliveredCount(receipt, destination))),
        delivery.flatMap(receipt -> result(id, receipt, destination)),
        entry.has(OutboxEntry.KEEP | OutboxEntry.SYSTEM)
            ? keptUntil(id.stream().source(), entry, destination)
            : OptionalLong.empty(),
        behindGateway.flatMap(GatewayResult::failure));
  }

  /**
   * Reads the result of a message that was addressed to an ERC-7786 gateway. Returns empty if the
   * delivery's transaction has no event of the gateway for that message.
   */
  public static Optional<GatewayResult> gatewayResult(
      DeployedChain destination, MessageId id, BridgeAddress address, Hash32 deliveredIn)
      throws IOException {
    long finalized = destination.finalizedHead().map(head -> head.ref().number()).orElse(NO_BLOCK);
    Optional<EvmReceipt> delivery = destination.chain().blocks().receipt(deliveredIn);
    if (delivery.isEmpty()) {
      throw new IOException("the RPC lacks the transaction that delivered message " + id);
    }
    return gatewayResult(destination, id, address, delivery.get(), finalized);
  }

  private static Optional<GatewayResult> gatewayResult(
      DeployedChain destination,
      MessageId id,
      BridgeAddress address,
      EvmReceipt delivery,
      long finalized)
      throws IOException {
    long from = id.stream().source().value();
    List<Log> failed =
        EventLogs.of(delivery.logs(), address, Gateway.MESSAGEFAILED_EVENT, from, id.index());
    Predicate<Log> isFinalized = log -> log.getBlockNumber().longValueExact() <= finalized;
    if (failed.isEmpty()) {
      return EventLogs.of(delivery.logs(), address, Gateway.MESSAGERECEIVED_EVENT, from, id.index())
          .stream()
          .findFirst()
          .map(log -> new GatewayResult(Optional.empty(), isFinalized.test(log)));
    }
    var event = GatewayReader.MESSAGE_FAILED.decode(failed.getFirst());
    View<Boolean> isFailed = new GatewayReader(address).isFailed(event.receiveId());
    if (destination.read(isFailed)) {
      var failure = new MessageDetails.GatewayFailure(event.entryHash(), event.reason());
      return Optional.of(new GatewayResult(Optional.of(failure), false));
    }
    var atFinalized =
        new ContractViews.AtBlock(destination.chain(), new DefaultBlockParameterNumber(finalized));
    boolean isFinal = isFinalized.test(failed.getFirst()) && !atFinalized.read(isFailed);
    return Optional.of(new GatewayResult(Optional.empty(), isFinal));
  }

  private static Optional<BridgeAddress> transferSender(
      MessageId id, EvmReceipt receipt, DeployedChain source) {
    long to = id.stream().destination().value();
    // A token route's TransferSent event has the same signature as the TokenBridge's, so one filter
    // and decoder serve both.
    return Stream.concat(
            Stream.of(source.file().bridge()), source.file().applications().routes().stream())
        .flatMap(carrier ->
            EventLogs.of(receipt.logs(), carrier, TokenBridge.TRANSFERSENT_EVENT, to, id.index())
                .stream())
        .map(log -> TokenBridgeReader.TRANSFER_SENT.decode(log).sender())
        .findFirst();
  }

  private static MessageDetails.Cost cost(EvmReceipt receipt, int messages) {
    return new MessageDetails.Cost(
        receipt.gasUsed(), receipt.gasPrice(), messages, receipt.dataFee());
  }

  /**
   * Returns the number of entries that a transaction delivered. A retry emits no {@code Delivered}
   * event, and counts as one.
   */
  private static int deliveredCount(EvmReceipt receipt, DeployedChain destination) {
    return Math.max(
        1,
        EventLogs.of(receipt.logs(), destination.file().inbox(), Inbox.DELIVERED_EVENT).stream()
            .mapToInt(log -> InboxReader.DELIVERED.decode(log).outcomes().size())
            .sum());
  }

  /**
   * Returns the recipient's return data, read from the receipt entry that the delivery sent back to
   * the source. The result is empty if the delivery sent no receipt of a successful execution.
   */
  private static Optional<Bytes> result(
      MessageId id, EvmReceipt delivery, DeployedChain destination) {
    BigInteger back = BigInteger.valueOf(id.stream().source().value());
    return AnswerPayload.resultOf(
        id.index(),
        SentSearch.in(delivery.logs(), destination.file(), back).stream().map(Sent::entry));
  }

  /**
   * Returns the time, in seconds, until which the message can be retried: the time until which the
   * Inbox stores it, or the message's own deadline if that is earlier. The result is empty if the
   * Inbox does not store the message for a retry.
   */
  private static OptionalLong keptUntil(RsmId source, OutboxEntry entry, DeployedChain destination)
      throws IOException {
    BigInteger until =
        destination.read(destination.inboxReader().kept(InboxReader.keyOf(source, entry)));
    BigInteger deadline = entry.deadlineSeconds() == 0 ? NEVER : InboxCalls.entry(entry).deadline;
    return until.signum() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(until.min(deadline).min(NEVER).longValueExact());
  }
}
