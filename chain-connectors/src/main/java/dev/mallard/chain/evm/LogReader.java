package dev.mallard.chain.evm;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads logs from one endpoint in ranges that it serves, for nodes and commands alike. The wording
 * of a refusal does not matter: if a range fails while a single block succeeds, the range was too
 * wide. Thread-safe.
 */
final class LogReader {
  /** How often a log that must exist is requested: some endpoints return none now and then. */
  static final int EMPTY_ATTEMPTS = 3;

  private final AdaptiveLimit blocks;

  private final boolean confirmsRefusals;

  /**
   * A reader that starts with the widest range.
   *
   * @param confirmsRefusals whether a range is requested again before it counts as too wide: an
   *     outage may have ended between it and the single block
   */
  LogReader(int rangeBlocksMax, boolean confirmsRefusals) {
    this.blocks = new AdaptiveLimit(rangeBlocksMax);
    this.confirmsRefusals = confirmsRefusals;
  }

  /** One request for the logs of blocks {@code from..to}, both included. */
  @FunctionalInterface
  interface Query<T> {
    List<T> in(long from, long to) throws EndpointFaultException;
  }

  /** The logs of blocks {@code from..to}. */
  record Page<T>(long from, long to, List<T> logs) {}

  /** As many of the oldest blocks of a range as one request covers. */
  <T> Page<T> oldest(long from, long to, Query<T> query) throws EndpointFaultException {
    return page(
        to - from + 1, size -> new Page<>(from, from + size - 1, query.in(from, from + size - 1)));
  }

  /** The same from the newest block backwards. */
  <T> Page<T> newest(long from, long to, Query<T> query) throws EndpointFaultException {
    return page(to - from + 1, size -> new Page<>(to - size + 1, to, query.in(to - size + 1, to)));
  }

  /** The whole range, in order. */
  <T> List<T> all(long from, long to, Query<T> query) throws EndpointFaultException {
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
  private interface Sized<T> {
    Page<T> of(long size) throws EndpointFaultException;
  }

  private <T> Page<T> page(long wanted, Sized<T> request) throws EndpointFaultException {
    long size = Math.min(wanted, blocks.value());
    boolean isServing = false;
    while (true) {
      try {
        Page<T> page = request.of(size);
        blocks.onServed(size);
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
        // Missing blocks say nothing about the width of ranges.

        if (!(refusal instanceof EndpointFaultException.Pruned) && !refusal.mayPass()) {
          blocks.onRefused(size);
        }
        size = (size + 1) / 2;
      }
    }
  }
}
