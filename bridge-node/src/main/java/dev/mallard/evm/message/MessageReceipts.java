package dev.mallard.evm.message;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainContracts;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ReadChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.setup.MessageDetails;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.methods.response.EthGetTransactionReceipt;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;

/**
 * Reads a message's details from the receipts of its transactions, with at most four RPC requests.
 * The node therefore stores no payloads.
 */
public final class MessageReceipts implements MessageDetails.Source {
  // The layout of an answer in SystemPayload.sol.
  private static final int ANSWER_OUTCOME_AT = 9;
  private static final int ANSWER_LENGTH_AT = 30;
  private static final int ANSWER_HEAD_BYTES = 32;
  private static final int EXECUTED = 1;

  private static final BigInteger NEVER = BigInteger.valueOf(Long.MAX_VALUE);

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** Third parties choose how much a transaction logs ([G-4]). */
  private static final int RECEIPT_BYTES_MAX = 1 << 20;

  private static final int READS_MAX = 4;

  private final Semaphore reads = new Semaphore(READS_MAX, true);
  private final List<ChainFile> files;
  private final Map<RsmId, ReadChain> opened = new ConcurrentHashMap<>();

  /** A {@link ReadChain} drops the logs of receipts. */
  private final Map<RsmId, Web3j> withLogs = new ConcurrentHashMap<>();

  /** Connects to a chain when it is first read. */
  public MessageReceipts(List<ChainFile> files) {
    this.files = List.copyOf(files);
  }

  @Override
  public Optional<MessageDetails> read(MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn)
      throws IOException {
    try {
      if (!reads.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException("earlier reads of receipts have not ended");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopped);
    }
    try {
      return details(id, sentIn, deliveredIn);
    } finally {
      reads.release();
    }
  }

  private Optional<MessageDetails> details(
      MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn) throws IOException {
    ReadChain source = chain(id.stream().source());
    ReadChain destination = chain(id.stream().destination());
    Optional<TransactionReceipt> sending = receipt(source, sentIn);
    if (sending.isEmpty()) {
      return Optional.empty();
    }
    List<Log> sent = logs(sending.get(), source.file().outbox(), Outbox.SENT_EVENT);
    Optional<Log> own = sent.stream().filter(log -> isOf(id, log)).findFirst();
    if (own.isEmpty()) {
      return Optional.empty();
    }
    Outbox.SentEventResponse event = Outbox.getSentEventFromLog(own.get());
    OutboxEntry entry = SentSearch.entry(event);
    Optional<TransactionReceipt> delivery =
        deliveredIn.isEmpty() ? Optional.empty() : receipt(destination, deliveredIn.get());
    return Optional.of(
        new MessageDetails(
            entry,
            transferSender(id, sending.get(), source),
            cost(sending.get(), sent.size()),
            delivery.map(receipt -> cost(receipt, delivered(receipt, destination))),
            delivery.flatMap(receipt -> result(id, receipt, destination)),
            entry.has(OutboxEntry.KEEP | OutboxEntry.SYSTEM)
                ? keptUntil(event, source, destination)
                : OptionalLong.empty(),
            delivery.isEmpty() ? Optional.empty() : stored(id, delivery.get(), destination)));
  }

  private ReadChain chain(RsmId id) {
    ChainFile file = files.stream().filter(one -> one.id().equals(id)).findAny().orElseThrow();
    return opened.computeIfAbsent(id, any -> ReadChain.open(file));
  }

  private Optional<TransactionReceipt> receipt(ReadChain chain, Hash32 transaction)
      throws IOException {
    ChainFile file = chain.file();
    Web3j rpc =
        withLogs.computeIfAbsent(
            file.id(), any -> new EvmNode(file.rpc(), TIMEOUT, RECEIPT_BYTES_MAX).web3j());
    EthGetTransactionReceipt response = rpc.ethGetTransactionReceipt(transaction.toHex()).send();
    if (response.hasError()) {
      throw new IOException("chain " + file.id() + " refused to serve a receipt");
    }
    return response.getTransactionReceipt();
  }

  private static List<Log> logs(TransactionReceipt receipt, BridgeAddress contract, Event event) {
    String topic = EventEncoder.encode(event);
    return receipt.getLogs().stream()
        .filter(log -> ChainContracts.isSame(log.getAddress(), contract.toHex()))
        .filter(log -> topic.equals(log.getTopics().getFirst()))
        .toList();
  }

  /** For events whose first two topics are a destination and an index. */
  private static boolean isOf(MessageId id, Log log) {
    return hasTopic(log, 1, id.stream().destination().value()) && hasTopic(log, 2, id.index());
  }

  private static boolean hasTopic(Log log, int place, long number) {
    return Numeric.toBigInt(log.getTopics().get(place)).equals(BigInteger.valueOf(number));
  }

  private static Optional<BridgeAddress> transferSender(
      MessageId id, TransactionReceipt receipt, ReadChain source) {
    return logs(receipt, source.file().bridge(), TokenBridge.TRANSFERSENT_EVENT).stream()
        .filter(log -> isOf(id, log))
        .map(log -> BridgeAddress.fromHex(TokenBridge.getTransferSentEventFromLog(log).sender))
        .findFirst();
  }

  private static MessageDetails.Cost cost(TransactionReceipt receipt, int messages) {
    return new MessageDetails.Cost(
        receipt.getGasUsed().longValue(),
        Optional.ofNullable(receipt.getEffectiveGasPrice()).map(Numeric::toBigInt),
        messages);
  }

  /** A retry has no such event, and runs one message. */
  private static int delivered(TransactionReceipt receipt, ReadChain destination) {
    return Math.max(
        1,
        logs(receipt, destination.file().inbox(), Inbox.DELIVERED_EVENT).stream()
            .mapToInt(log -> Inbox.getDeliveredEventFromLog(log).outcomes.length)
            .sum());
  }

  /** The delivery sends the return data back in a system entry, which is well formed. */
  private static Optional<Bytes> result(
      MessageId id, TransactionReceipt delivery, ReadChain destination) {
    return logs(delivery, destination.file().outbox(), Outbox.SENT_EVENT).stream()
        .filter(log -> hasTopic(log, 1, id.stream().source().value()))
        .map(log -> SentSearch.entry(Outbox.getSentEventFromLog(log)))
        .filter(entry -> entry.has(OutboxEntry.SYSTEM))
        .map(OutboxEntry::payload)
        .filter(payload -> payload.get(0) == SentEntries.ANSWER)
        .filter(answer -> answer.getLong(1) == id.index())
        .filter(answer -> answer.get(ANSWER_OUTCOME_AT) == EXECUTED)
        .map(answer -> answer.slice(ANSWER_HEAD_BYTES, answer.slice(ANSWER_LENGTH_AT, 2).toInt()))
        .findFirst();
  }

  private static Optional<MessageDetails.GatewayFailure> stored(
      MessageId id, TransactionReceipt delivery, ReadChain destination) throws IOException {
    Optional<Log> failed =
        destination.file().gateway().stream()
            .flatMap(gateway -> logs(delivery, gateway, Gateway.MESSAGEFAILED_EVENT).stream())
            .filter(log -> hasTopic(log, 1, id.stream().source().value()))
            .filter(log -> hasTopic(log, 2, id.index()))
            .findFirst();
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    Gateway.MessageFailedEventResponse event = Gateway.getMessageFailedEventFromLog(failed.get());
    ChainClient chain = destination.chain();
    Gateway gateway =
        Gateway.load(
            failed.get().getAddress(), chain.web3j(), chain.reader(), ChainContracts.UNUSED);
    return ChainContracts.ask(gateway.isFailed(event.receiveId))
        ? Optional.of(
            new MessageDetails.GatewayFailure(Hash32.of(event.entryHash), Bytes.wrap(event.reason)))
        : Optional.empty();
  }

  /** The Inbox's own deadline, or the message's if that is earlier. */
  private static OptionalLong keptUntil(
      Outbox.SentEventResponse sent, ReadChain source, ReadChain destination) throws IOException {
    Inbox.Entry entry =
        new Inbox.Entry(
            sent.index,
            sent.sender,
            sent.recipient,
            sent.gasLimit,
            sent.flags,
            sent.deadline,
            sent.fee,
            sent.payload);
    String encoded = FunctionEncoder.encodeConstructor(List.of(new Uint64(source.id()), entry));
    byte[] key = KeccakAccumulator.keccak(Numeric.hexStringToByteArray(encoded)).toBytes();
    BigInteger until = ChainContracts.ask(destination.contracts().inbox().kept(key));
    BigInteger deadline = sent.deadline.signum() == 0 ? NEVER : sent.deadline;
    return until.signum() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(until.min(deadline).min(NEVER).longValueExact());
  }

  @Override
  public void close() {
    opened.values().forEach(chain -> chain.chain().close());
    withLogs.values().forEach(Web3j::shutdown);
  }
}
