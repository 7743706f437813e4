package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A log from an endpoint, checked to be well-formed and to come from the requested contract. */
public record LogRecord(
    BlockRef block, Hash32 transaction, long logIndex, List<Hash32> topics, AbiReader data) {
  /** The maximum number of topics in an EVM log. */
  private static final int TOPICS_MAX = 4;

  /** Orders logs as the chain emitted them: by block number, then by log index. */
  public static final Comparator<LogRecord> ORDER =
      Comparator.comparingLong((LogRecord log) -> log.block.number())
          .thenComparingLong(LogRecord::logIndex);

  /**
   * Parses an {@code eth_getLogs} response and returns its logs in chain order. An endpoint that
   * ignores the filter or returns removed logs is at fault. An error response with no recognized
   * cause is thrown as {@code LimitExceeded}, so that the caller tries a smaller block range.
   *
   * @param events the requested alternatives for the first topic
   * @param secondTopic the requested second topic
   */
  public static List<LogRecord> read(
      RpcResponse response, BridgeAddress contract, List<Hash32> events, Hash32 secondTopic)
      throws EndpointFaultException {
    List<LogRecord> logs = read(response, contract, events);
    for (LogRecord log : logs) {
      if (!log.topics.get(1).equals(secondTopic)) {
        throw unrequestedLogs();
      }
    }
    return logs;
  }

  /**
   * Parses an {@code eth_getLogs} response and returns its logs in chain order. Each log must be
   * one of the given events, and have a second topic of any value.
   */
  public static List<LogRecord> read(
      RpcResponse response, BridgeAddress contract, List<Hash32> events)
      throws EndpointFaultException {
    if (response instanceof RpcResponse.Failure failure && failure.isUnexplained()) {
      throw new EndpointFaultException.LimitExceeded(String.valueOf(failure.fault().getMessage()));
    }
    List<LogRecord> logs = new ArrayList<>();
    for (RpcObject element : response.object("the result of eth_getLogs").elements()) {
      LogRecord log = read(element, contract);
      if (log.topics.size() < 2 || !events.contains(log.topics.getFirst())) {
        throw unrequestedLogs();
      }
      logs.add(log);
    }
    logs.sort(ORDER);
    return logs;
  }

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

  private static EndpointFaultException unrequestedLogs() {
    return new EndpointFaultException.Suspect("returned logs that do not match the filter");
  }

  private static LogRecord read(RpcObject log, BridgeAddress contract)
      throws EndpointFaultException {
    boolean removed = log.has("removed") && log.field("removed").isTrue();
    if (removed || !log.field("address").asAddress().equals(contract)) {
      throw new EndpointFaultException.Suspect(
          "returned removed logs, or logs of another contract");
    }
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
        log.number("logIndex"),
        List.copyOf(topics),
        new AbiReader(log.field("data").asData()));
  }
}
