package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.web3j.protocol.core.methods.response.Log;

/**
 * A search for logs at one endpoint. Its {@link LogReader} splits the search into block ranges that
 * the endpoint accepts. A command's search requests each range twice, because a response may
 * silently lack logs.
 */
public final class LogSearch {
  /**
   * A query also checks that the serving backend has reached its last block, but only if it ends
   * within this many blocks of the search's end. Older queries skip the check, to save calls.
   */
  private static final int LAG_BLOCKS_MAX = 1_024;

  private final RpcEndpoint endpoint;
  private final LogFilter filter;
  private final boolean isRepeated;

  LogSearch(RpcEndpoint endpoint, LogFilter filter, boolean isRepeated) {
    this.endpoint = endpoint;
    this.filter = filter;
    this.isRepeated = isRepeated;
  }

  /** Returns all matching logs of blocks {@code from..to}, which must exist, in order. */
  public List<Log> all(long from, long to) throws IOException {
    return toWeb3j(retried(() -> endpoint.logs().all(from, to, queryUpTo(to))));
  }

  /**
   * Returns the matching logs of a few blocks with a single call. It does not retry, split the
   * range or check the endpoint's height, so the caller must tolerate missing logs.
   */
  public List<Log> poll(long from, long to) throws IOException {
    try {
      return toWeb3j(filter.at(endpoint).in(from, to));
    } catch (EndpointFaultException fault) {
      throw endpoint.named(fault);
    }
  }

  /**
   * Returns the newest log in blocks {@code from..to} that satisfies the predicate, searching
   * backwards.
   *
   * @throws IOException if a request fails or the wait times out
   */
  public Optional<Log> newest(long from, long to, Predicate<Log> isWanted, TimedWait wait)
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
      LogReader.Page page = retried(() -> endpoint.logs().newest(from, end, queryUpTo(to)));
      Optional<Log> found =
          page.logs().reversed().stream().map(LogRecord::toWeb3j).filter(isWanted).findFirst();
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
      LogReader.Page page = endpoint.logs().newest(from, to, queryUpTo(to));
      return new Tail(page.from(), toWeb3j(page.logs()));
    } catch (EndpointFaultException.Pruned pruned) {
      throw new ChainUnavailableException(
          FailureKind.HISTORY_LOST,
          endpoint.name() + " has pruned the logs of block " + to,
          pruned);
    } catch (EndpointFaultException fault) {
      throw endpoint.named(fault);
    }
  }

  private <T> T retried(RpcRetry.Requests<T> requests) throws IOException {
    try {
      return RpcRetry.run(requests);
    } catch (EndpointFaultException fault) {
      throw endpoint.named(fault);
    }
  }

  private LogReader.Query queryUpTo(long end) {
    LogReader.Query query =
        (from, to) -> {
          List<RpcCall> call = List.of(filter.in(from, to));
          List<RpcResponse> response =
              end - to < LAG_BLOCKS_MAX
                  ? endpoint.sendCheckingHeight(to, call)
                  : endpoint.send(call);
          // A null result means no logs, because chain nodes written in Go may encode an empty list
          // as null.
          return response.getFirst() instanceof RpcResponse.Result result && result.value().isNull()
              ? List.of()
              : filter.read(response.getFirst());
        };
    return isRepeated ? query.repeated() : query;
  }

  private static List<Log> toWeb3j(List<LogRecord> logs) {
    return logs.stream().map(LogRecord::toWeb3j).toList();
  }
}
