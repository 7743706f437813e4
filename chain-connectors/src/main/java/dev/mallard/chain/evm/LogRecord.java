package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** An event as an endpoint tells it: well-formed, from the contract that was asked about. */
record LogRecord(
    BlockRef block, Hash32 transaction, long logIndex, List<Hash32> topics, AbiReader data) {
  /** Most topics that the EVM writes. */
  private static final int TOPICS_MAX = 4;

  /** In which the chain has written them. */
  static final Comparator<LogRecord> ORDER =
      Comparator.comparingLong((LogRecord log) -> log.block.number())
          .thenComparingLong(LogRecord::logIndex);

  /**
   * The events in an answer of eth_getLogs, in chain order. An endpoint that ignores the filter is
   * at fault, like one that tells of removed logs. One that refuses the query may have limits of
   * its own: it is asked for less.
   *
   * @param events the first topics that were asked for
   * @param other the second topic that was asked for
   */
  static List<LogRecord> read(
      RpcAnswer answer, BridgeAddress contract, List<Hash32> events, Hash32 other)
      throws EndpointFaultException {
    List<LogRecord> logs = read(answer, contract, events);
    for (LogRecord log : logs) {
      if (!log.topics.get(1).equals(other)) {
        throw notAskedFor();
      }
    }
    return logs;
  }

  /** As above, of events with a second topic, whatever it is. */
  static List<LogRecord> read(RpcAnswer answer, BridgeAddress contract, List<Hash32> events)
      throws EndpointFaultException {
    if (answer instanceof RpcAnswer.Failure failure && failure.isUnexplained()) {
      throw new EndpointFaultException.TooMuch(String.valueOf(failure.fault().getMessage()));
    }
    List<LogRecord> logs = new ArrayList<>();
    for (RpcObject element : answer.object("the answer to eth_getLogs").elements()) {
      LogRecord log = read(element, contract);
      if (log.topics.size() < 2 || !events.contains(log.topics.getFirst())) {
        throw notAskedFor();
      }
      logs.add(log);
    }
    logs.sort(ORDER);
    return logs;
  }

  /** An indexed argument, counted from 1, as word 0 of a reader. */
  AbiReader topic(int place) throws EndpointFaultException {
    if (place >= topics.size()) {
      throw new EndpointFaultException("malformed answer: an event without its topics");
    }
    return new AbiReader(topics.get(place).toBytes());
  }

  /** Of the entry that an event is about: Outbox, Inbox and TokenBridge all index it second. */
  long entryIndex() throws EndpointFaultException {
    return topic(2).number(0);
  }

  private static EndpointFaultException notAskedFor() {
    return new EndpointFaultException.Suspect("told of logs that were not asked for");
  }

  private static LogRecord read(RpcObject log, BridgeAddress contract)
      throws EndpointFaultException {
    boolean removed = log.has("removed") && log.field("removed").isTrue();
    if (removed || !log.field("address").asAddress().equals(contract)) {
      throw new EndpointFaultException.Suspect("told of removed logs or of another contract's");
    }
    List<RpcObject> elements = log.field("topics").elements();
    if (elements.size() > TOPICS_MAX) {
      throw new EndpointFaultException("malformed answer: " + elements.size() + " topics");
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
