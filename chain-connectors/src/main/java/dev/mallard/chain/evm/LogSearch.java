package dev.mallard.chain.evm;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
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
  private final RpcEndpoint endpoint;
  private final BiFunction<Long, Long, RpcCall> callForRange;

  LogSearch(RpcEndpoint endpoint, BiFunction<Long, Long, RpcCall> callForRange) {
    this.endpoint = endpoint;
    this.callForRange = callForRange;
  }

  /** Returns all matching logs of blocks {@code from..to}, in order. */
  public List<Log> all(long from, long to) throws IOException {
    return RpcRetry.run(() -> endpoint.logs().all(from, to, this::query));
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
      LogReader.Page<Log> page = RpcRetry.run(() -> endpoint.logs().newest(from, end, this::query));
      Optional<Log> found = page.logs().reversed().stream().filter(filter).findFirst();
      if (found.isPresent()) {
        return found;
      }
      next = page.from() - 1;
    }
    return Optional.empty();
  }

  private List<Log> query(long from, long to) throws EndpointFaultException {
    JsonNode logs = endpoint.send(callForRange.apply(from, to)).value();
    try {
      return logs.isNull()
          ? List.of()
          : List.of(ObjectMapperFactory.getObjectMapper().treeToValue(logs, Log[].class));
    } catch (JacksonException malformed) {
      throw new EndpointFaultException("malformed response: not a list of logs", malformed);
    }
  }
}
