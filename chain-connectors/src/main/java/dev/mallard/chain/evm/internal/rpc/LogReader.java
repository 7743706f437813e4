package dev.mallard.chain.evm.internal.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
      return (from, to) -> confirm(new Page(from, to, in(from, to)));
    }

    /** Makes the second request of {@link #repeated}. */
    private List<LogRecord> confirm(Page page) throws EndpointFaultException {
      List<LogRecord> first = page.logs();
      List<LogRecord> second;
      try {
        second = in(page.from(), page.to());
      } catch (EndpointFaultException.BlockUnknown lagging) {
        // Accept the first response. Behind a round-robin load balancer, every second request could
        // reach a lagging backend, so the confirmation might never succeed.
        return first;
      }
      requireInRange(new Page(page.from(), page.to(), second));
      List<LogRecord> longer = second.size() >= first.size() ? second : first;
      if (contents(longer).containsAll(contents(first))
          && contents(longer).containsAll(contents(second))) {
        return longer;
      }
      throw new EndpointFaultException.Suspect(
          "gave inconsistent logs for blocks " + page.from() + ".." + page.to());
    }

    /**
     * Returns the logs in a form for comparing two responses. It leaves out the transaction and log
     * indexes, which the backends of one endpoint may count differently.
     */
    private static Set<List<Object>> contents(List<LogRecord> logs) {
      return logs.stream()
          .map(log ->
              List.<Object>of(
                  log.block(), log.transaction(), log.address(), log.topics(), log.data()))
          .collect(Collectors.toSet());
    }
  }

  /** The logs of blocks {@code from..to}, a range that one request has covered. */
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
    return pages(from, to, query).stream()
        .flatMap(page -> page.logs().stream())
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /**
   * Like {@link #all} with a {@link Query#repeated} query, but makes no second request if there are
   * no logs at all.
   */
  public List<LogRecord> allRepeatedUnlessEmpty(long from, long to, Query query)
      throws EndpointFaultException {
    List<Page> pages = pages(from, to, query);
    List<LogRecord> logs = new ArrayList<>();
    if (pages.stream().anyMatch(page -> !page.logs().isEmpty())) {
      for (Page page : pages) {
        logs.addAll(query.confirm(page));
      }
    }
    return logs;
  }

  /** Returns whether blocks {@code from..to} need more than one request. */
  public boolean needsSplit(long from, long to) {
    return to - from >= rangeBlocks.value();
  }

  private List<Page> pages(long from, long to, Query query) throws EndpointFaultException {
    List<Page> pages = new ArrayList<>();
    for (long next = from; next <= to; next = pages.getLast().to() + 1) {
      pages.add(oldest(next, to, query));
    }
    return pages;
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
