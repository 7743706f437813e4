package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The filter of a log query. It builds the request, and checks the response against itself.
 *
 * @param contracts the contracts that may have emitted a log; empty for all
 * @param topics the alternatives for each leading topic; an empty list matches any topic
 */
public record LogFilter(List<BridgeAddress> contracts, List<List<Hash32>> topics) {
  /** Returns a filter for some events of one contract. */
  public static LogFilter of(BridgeAddress contract, List<Hash32> events) {
    return new LogFilter(List.of(contract), List.of(events));
  }

  /** Returns a filter that also requires the next topic to be one of the given values. */
  public LogFilter and(List<Hash32> alternatives) {
    List<List<Hash32>> longer = new ArrayList<>(topics);
    longer.add(alternatives);
    return new LogFilter(contracts, List.copyOf(longer));
  }

  /** Returns a filter that also requires the next topic to have the given value. */
  public LogFilter and(Hash32 topic) {
    return and(List.of(topic));
  }

  /** Returns a filter that also requires a next topic, of any value. */
  public LogFilter andAny() {
    return and(List.of());
  }

  /** Returns the call for the logs of one block, which is identified by its hash. */
  public RpcCall in(BlockRef block) {
    return call(Map.of("blockHash", block.hash().toHex()));
  }

  /** Returns the call for the logs of blocks {@code from..to}, both included. */
  public RpcCall in(long from, long to) {
    return call(Map.of("fromBlock", RpcCall.quantity(from), "toBlock", RpcCall.quantity(to)));
  }

  /** Returns a query that sends one request for each range of blocks. */
  public LogReader.Query at(RpcEndpoint endpoint) {
    return (from, to) -> read(endpoint.send(in(from, to)));
  }

  /**
   * Parses the response to one of this filter's calls, and returns each log once, in chain order.
   * An error with no recognized cause is thrown as {@code LimitExceeded}, so that the caller tries
   * a smaller range.
   */
  public List<LogRecord> read(RpcResponse response) throws EndpointFaultException {
    if (response instanceof RpcResponse.Failure failure && failure.isUnexplained()) {
      throw new EndpointFaultException.LimitExceeded(String.valueOf(failure.fault().getMessage()));
    }
    List<LogRecord> logs = LogRecord.readAll(response.object("the result of eth_getLogs"));
    if (!logs.stream().allMatch(this::matches)) {
      throw new EndpointFaultException.Suspect("returned logs that do not match the filter");
    }
    return logs.stream().sorted(LogRecord.ORDER).toList();
  }

  private boolean matches(LogRecord log) {
    return (contracts.isEmpty() || contracts.contains(log.address()))
        && log.topics().size() >= topics.size()
        && IntStream.range(0, topics.size())
            .allMatch(i -> topics.get(i).isEmpty() || topics.get(i).contains(log.topics().get(i)));
  }

  private RpcCall call(Map<String, Object> blocks) {
    List<@Nullable Object> wanted = new ArrayList<>();
    for (List<Hash32> alternatives : topics) {
      wanted.add(
          alternatives.isEmpty()
              ? null
              : oneOrList(alternatives.stream().map(Hash32::toHex).toList()));
    }
    while (!wanted.isEmpty() && wanted.getLast() == null) {
      wanted.removeLast();
    }
    Map<String, Object> filter = new HashMap<>(blocks);
    filter.put("topics", wanted);
    if (!contracts.isEmpty()) {
      filter.put("address", oneOrList(contracts.stream().map(BridgeAddress::toHex).toList()));
    }
    return new RpcCall("eth_getLogs", List.of(filter));
  }

  private static Object oneOrList(List<String> values) {
    return values.size() == 1 ? values.getFirst() : values;
  }
}
