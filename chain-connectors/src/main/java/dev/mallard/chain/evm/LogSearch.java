package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.web3j.protocol.ObjectMapperFactory;
import org.web3j.protocol.core.methods.response.Log;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A log search for CLI commands. The endpoint's {@link LogReader} splits it into block ranges that
 * the endpoint accepts.
 */
public final class LogSearch {
  /** Only queries this close to a search's end check their backend's height, to save calls. */
  private static final int LAG_BLOCKS_MAX = 1_024;

  private final RpcEndpoint endpoint;
  private final BiFunction<Long, Long, RpcCall> callForRange;

  LogSearch(RpcEndpoint endpoint, BiFunction<Long, Long, RpcCall> callForRange) {
    this.endpoint = endpoint;
    this.callForRange = callForRange;
  }

  /** Returns all matching logs of blocks {@code from..to}, which must exist, in order. */
  public List<Log> all(long from, long to) throws IOException {
    return RpcRetry.run(() -> endpoint.logs().all(from, to, queryUpTo(to)));
  }

  /**
   * Returns the newest log in blocks {@code from..to} that satisfies the predicate, searching
   * backwards.
   *
   * @throws IOException if a request fails or the wait times out
   */
  public Optional<Log> newest(long from, long to, Predicate<Log> filter, TimedWait wait)
      throws IOException {
    long next = to;
    while (next >= from) {
      long end = next;
      if (!wait.goesOn("searching the logs of blocks " + from + ".." + end)) {
        throw new IOException(
            endpoint.name()
                + ": the search for logs timed out at block "
                + end
                + "; use an RPC that serves wider ranges, and raise log-range-blocks-max");
      }
      LogReader.Page<Log> page =
          RpcRetry.run(() -> endpoint.logs().newest(from, end, queryUpTo(to)));
      Optional<Log> found = page.logs().reversed().stream().filter(filter).findFirst();
      if (found.isPresent()) {
        return found;
      }
      next = page.from() - 1;
    }
    return Optional.empty();
  }

  /** The matching logs from block {@code from} to the end of a search, in order. */
  public record Tail(long from, List<Log> logs) {}

  /**
   * Reads as many of the newest blocks of {@code from..to} as the endpoint serves in one query,
   * without retries.
   *
   * @throws IOException of kind {@link FailureKind#HISTORY_LOST} if block {@code to} is pruned
   */
  public Tail tail(long from, long to) throws IOException {
    try {
      LogReader.Page<Log> page = endpoint.logs().newest(from, to, queryUpTo(to));
      return new Tail(page.from(), page.logs());
    } catch (EndpointFaultException.Pruned pruned) {
      throw new ChainUnavailableException(
          FailureKind.HISTORY_LOST,
          endpoint.name() + " has pruned the logs of block " + to,
          pruned);
    }
  }

  private LogReader.Query<Log> queryUpTo(long end) {
    return (from, to) -> {
      List<RpcCall> call = List.of(callForRange.apply(from, to));
      List<RpcResponse> response =
          end - to < LAG_BLOCKS_MAX ? endpoint.sendCheckingHeight(to, call) : endpoint.send(call);
      return parse(response.getFirst().value());
    };
  }

  private static List<Log> parse(JsonNode logs) throws EndpointFaultException {
    try {
      // getObjectMapper would build a new mapper for each call.
      return logs.isNull()
          ? List.of()
          : List.of(ObjectMapperFactory.getObjectReader().treeToValue(logs, Log[].class));
    } catch (JacksonException malformed) {
      throw new EndpointFaultException("malformed response: not a list of logs", malformed);
    }
  }
}
