package dev.mallard.chain.evm.internal.rpc;

import java.util.ArrayList;
import java.util.List;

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
  public interface Query<T> {
    List<T> in(long from, long to) throws EndpointFaultException;
  }

  /** The logs of blocks {@code from..to}. */
  public record Page<T>(long from, long to, List<T> logs) {}

  /**
   * Returns the logs of the oldest blocks in {@code from..to}, for as many blocks as one request
   * covers.
   */
  public <T> Page<T> oldest(long from, long to, Query<T> query) throws EndpointFaultException {
    return page(
        to - from + 1, size -> new Page<>(from, from + size - 1, query.in(from, from + size - 1)));
  }

  /**
   * Returns the logs of the newest blocks in {@code from..to}, for as many blocks as one request
   * covers.
   */
  public <T> Page<T> newest(long from, long to, Query<T> query) throws EndpointFaultException {
    return page(to - from + 1, size -> new Page<>(to - size + 1, to, query.in(to - size + 1, to)));
  }

  /** Returns all logs of blocks {@code from..to} in order, with as many requests as necessary. */
  public <T> List<T> all(long from, long to, Query<T> query) throws EndpointFaultException {
    List<T> logs = new ArrayList<>();
    long next = from;
    while (next <= to) {
      Page<T> page = oldest(next, to, query);
      logs.addAll(page.logs());
      next = page.to() + 1;
    }
    return logs;
  }

  @FunctionalInterface
  private interface PageRequest<T> {
    Page<T> of(long size) throws EndpointFaultException;
  }

  private <T> Page<T> page(long wanted, PageRequest<T> request) throws EndpointFaultException {
    long size = Math.min(wanted, rangeBlocks.value());
    boolean isServing = false;
    while (true) {
      try {
        Page<T> page = request.of(size);
        rangeBlocks.onServed(size);
        return page;
      } catch (EndpointFaultException refusal) {
        if (size == 1 || refusal instanceof EndpointFaultException.Suspect) {
          throw refusal;
        }
        if (!isServing) {
          Page<T> _ = request.of(1);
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
}
