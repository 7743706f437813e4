package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * A well-formed log from an endpoint.
 *
 * @param transactionIndex orders the transactions of a block; some clients count hidden ones
 * @param logIndex orders the logs of a transaction; some clients start each transaction at 0
 */
public record LogRecord(
    BlockRef block,
    Hash32 transaction,
    long transactionIndex,
    long logIndex,
    BridgeAddress address,
    List<Hash32> topics,
    AbiReader data) {
  /** The maximum number of topics in an EVM log. */
  private static final int TOPICS_MAX = 4;

  /** Orders logs as the chain emitted them. */
  public static final Comparator<LogRecord> ORDER =
      Comparator.comparingLong((LogRecord log) -> log.block.number())
          .thenComparingLong(LogRecord::transactionIndex)
          .thenComparingLong(LogRecord::logIndex);

  /**
   * Returns a reader whose word 0 is the indexed argument at the given position, counted from 1.
   */
  public AbiReader topic(int position) throws EndpointFaultException {
    if (position >= topics.size()) {
      throw new EndpointFaultException("malformed response: an event without its topics");
    }
    return new AbiReader(topics.get(position).toBytes());
  }

  /**
   * Returns the index of the entry that the event is about. The event must have that index as its
   * second indexed argument.
   */
  public long entryIndex() throws EndpointFaultException {
    return topic(2).number(0);
  }

  /** Converts a log from web3j's form. This is the inverse of {@link #toWeb3j}. */
  public static LogRecord of(Log log) {
    return of(log, log.getLogIndex().longValueExact());
  }

  /** Like {@link #of(Log)}, but uses the given log index in place of the log's own. */
  public static LogRecord of(Log log, long logIndex) {
    return new LogRecord(
        new BlockRef(log.getBlockNumber().longValueExact(), Hash32.fromHex(log.getBlockHash())),
        Hash32.fromHex(log.getTransactionHash()),
        log.getTransactionIndex().longValueExact(),
        logIndex,
        BridgeAddress.fromHex(log.getAddress()),
        log.getTopics().stream().map(Hash32::fromHex).toList(),
        new AbiReader(Numeric.hexStringToByteArray(log.getData())));
  }

  /** Returns this log in the form that the contract wrappers decode, with lower-case hex. */
  public Log toWeb3j() {
    Log log = new Log();
    log.setBlockNumber(RpcCall.quantity(block.number()));
    log.setBlockHash(block.hash().toHex());
    log.setTransactionHash(transaction.toHex());
    log.setTransactionIndex(RpcCall.quantity(transactionIndex));
    log.setLogIndex(RpcCall.quantity(logIndex));
    log.setAddress(address.toHex());
    log.setTopics(topics.stream().map(Hash32::toHex).toList());
    log.setData(Numeric.toHexString(data.toBytes()));
    return log;
  }

  /**
   * Parses a list of logs, and drops duplicates. A log that is marked as removed is a fault of the
   * endpoint, unless the list also has the same log without that mark.
   */
  static List<LogRecord> readAll(RpcObject list) throws EndpointFaultException {
    Set<LogRecord> logs = new LinkedHashSet<>();
    List<LogRecord> removed = new ArrayList<>();
    for (RpcObject log : list.elements()) {
      boolean isRemoved = log.has("removed") && log.field("removed").isTrue();
      (isRemoved ? removed : logs).add(read(log));
    }
    if (!logs.containsAll(removed)) {
      throw new EndpointFaultException.Suspect("returned removed logs");
    }
    return List.copyOf(logs);
  }

  private static LogRecord read(RpcObject log) throws EndpointFaultException {
    List<RpcObject> elements = log.field("topics").elements();
    if (elements.size() > TOPICS_MAX) {
      throw new EndpointFaultException("malformed response: " + elements.size() + " topics");
    }
    List<Hash32> topics = new ArrayList<>(elements.size());
    for (RpcObject topic : elements) {
      topics.add(topic.asHash());
    }
    return new LogRecord(
        new BlockRef(log.number("blockNumber"), log.hash("blockHash")),
        log.hash("transactionHash"),
        log.has("transactionIndex") ? log.number("transactionIndex") : 0,
        log.number("logIndex"),
        log.field("address").asAddress(),
        List.copyOf(topics),
        new AbiReader(log.field("data").asData()));
  }
}
