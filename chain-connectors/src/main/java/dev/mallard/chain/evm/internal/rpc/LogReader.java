package dev.mallard.chain.evm.internal.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads logs from one endpoint, splitting block ranges to the width that the endpoint serves. Both
 * nodes and commands use it. It does not need to recognize an endpoint's wording for a range limit:
 * if a range fails while a single block succeeds, it halves the range. Thread-safe.
 */
public final class LogReader {
  /**
   * How many times a log that must exist is requested, because some endpoints occasionally return
   * an empty result.
   */
  public static final int EMPTY_ATTEMPTS = 3;

  private final AdaptiveLimit rangeBlocks;

  private final boolean confirmsRefusals;

  /**
   * Creates a reader that starts with the widest allowed range.
   *
   * @param confirmsRefusals whether to retry a refused range once before it counts as too wide.
   *     Without the retry, a brief outage that ends just after the refusal would be mistaken for a
   *     limit on the range
   */
  LogReader(int rangeBlocksMax, boolean confirmsRefusals) {
    this.rangeBlocks = new AdaptiveLimit(rangeBlocksMax);
    this.confirmsRefusals = confirmsRefusals;
  }

  /** One request for the logs of blocks {@code from..to}, both included. */
  @FunctionalInterface
  public interface Query {
    List<LogRecord> in(long from, long to) throws EndpointFaultException;

    /**
     * Returns a query that makes this request twice and takes the more complete response, for a
     * caller that cannot tell otherwise that logs are missing. If each has logs that the other
     * lacks, as after a reorg, it fails.
     */
    default Query repeated() {
      return repeatedIf(_ -> true);
    }

    /** Like {@link #repeated}, but accepts a first response that is not suspect. */
    default Query repeatedIf(Predicate<List<LogRecord>> isSuspect) {
      return (from, to) -> {
        List<LogRecord> first = in(from, to);
        if (!isSuspect.test(first)) {
          return first;
        }
        List<LogRecord> second;
        try {
          second = in(from, to);
        } catch (EndpointFaultException.BlockUnknown lagging) {
          // Behind a round-robin balancer, every second request could reach a lagging backend.
          return first;
        }
        List<LogRecord> longer = second.size() >= first.size() ? second : first;
        if (contents(longer).containsAll(contents(first))
            && contents(longer).containsAll(contents(second))) {
          return longer;
        }
        throw new EndpointFaultException.Suspect(
            "gave inconsistent logs for blocks " + from + ".." + to);
      };
    }

    /** Leaves out the logs' indexes, which the backends of one endpoint may count differently. */
    private static Set<List<Object>> contents(List<LogRecord> logs) {
      return logs.stream()
          .map(log ->
              List.<Object>of(
                  log.block(), log.transaction(), log.address(), log.topics(), log.data()))
          .collect(Collectors.toSet());
    }
  }

  /** The logs of blocks {@code from..to}. */
  public record Page(long from, long to, List<LogRecord> logs) {}

  /**
   * Returns the logs of the oldest blocks in {@code from..to}, for as many blocks as one request
   * covers.
   */
  public Page oldest(long from, long to, Query query) throws EndpointFaultException {
    return page(
        to - from + 1, size -> new Page(from, from + size - 1, query.in(from, from + size - 1)));
  }

  /**
   * Returns the logs of the newest blocks in {@code from..to}, for as many blocks as one request
   * covers.
   */
  public Page newest(long from, long to, Query query) throws EndpointFaultException {
    return page(to - from + 1, size -> new Page(to - size + 1, to, query.in(to - size + 1, to)));
  }

  /** Returns all logs of blocks {@code from..to} in order, with as many requests as necessary. */
  public List<LogRecord> all(long from, long to, Query query) throws EndpointFaultException {
    List<LogRecord> logs = new ArrayList<>();
    long next = from;
    while (next <= to) {
      Page page = oldest(next, to, query);
      logs.addAll(page.logs());
      next = page.to() + 1;
    }
    return logs;
  }

  @FunctionalInterface
  private interface PageRequest {
    Page of(long size) throws EndpointFaultException;
  }

  private Page page(long wanted, PageRequest request) throws EndpointFaultException {
    long size = Math.min(wanted, rangeBlocks.value());
    boolean isServing = false;
    while (true) {
      try {
        Page page = request.of(size);
        requireInRange(page);
        rangeBlocks.onServed(size);
        return page;
      } catch (EndpointFaultException refusal) {
        if (size == 1 || refusal instanceof EndpointFaultException.Suspect) {
          throw refusal;
        }
        if (!isServing) {
          Page _ = request.of(1);
          isServing = true;
          if (confirmsRefusals) {
            continue;
          }
        }
        // A refusal because of pruned or still unknown blocks does not show that the range was
        // too wide, so it does not lower the limit for later queries.

        if (!(refusal instanceof EndpointFaultException.Pruned) && !refusal.isTransient()) {
          rangeBlocks.onRefused(size);
        }
        size = (size + 1) / 2;
      }
    }
  }

  private static void requireInRange(Page page) throws EndpointFaultException {
    for (LogRecord log : page.logs()) {
      long block = log.block().number();
      if (block < page.from() || block > page.to()) {
        throw new EndpointFaultException.Suspect(
            "requested logs of blocks "
                + page.from()
                + ".."
                + page.to()
                + ", got logs of block "
                + block);
      }
    }
  }
}
