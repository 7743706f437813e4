package dev.mallard.operations.evm.client;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.operations.family.model.IoFunction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.web3j.protocol.core.methods.response.Log;

/**
 * A query for one contract's logs of one event from a given block on. It reads them in block ranges
 * that the RPC node accepts.
 */
public record EventQuery(ChainClient chain, LogSearch search, long fromBlock) {
  private static final Logger LOG = LoggerFactory.getLogger(EventQuery.class);
  private static final Duration SEARCH_TIMEOUT = Duration.ofMinutes(10);

  /** The number of blocks whose logs {@link #forEach} holds in memory at once. */
  private static final long WINDOW_BLOCKS = 10_000;

  private static final int SPAN_GROWTH = 8;

  /** Returns a copy of this query that starts at the given block. */
  public EventQuery since(long block) {
    return new EventQuery(chain, search, block);
  }

  /** Returns all matching logs, oldest first. */
  public List<Log> all() throws IOException {
    return upTo(chain.latestBlock());
  }

  /** Returns the matching logs up to and including a block, oldest first. */
  public List<Log> upTo(long block) throws IOException {
    return search.all(fromBlock, block);
  }

  /**
   * Passes the matching logs up to and including {@code lastBlock} to a consumer, oldest first,
   * without holding them all in memory.
   */
  public void forEach(long lastBlock, Consumer<Log> each) throws IOException {
    for (long first = fromBlock; first <= lastBlock; first += WINDOW_BLOCKS) {
      search.all(first, Math.min(lastBlock, first + WINDOW_BLOCKS - 1)).forEach(each);
    }
  }

  /** Returns the oldest matching log. */
  public Optional<Log> oldest() throws IOException {
    long lastBlock = chain.latestBlock();
    for (long first = fromBlock; first <= lastBlock; first += WINDOW_BLOCKS) {
      List<Log> logs = search.all(first, Math.min(lastBlock, first + WINDOW_BLOCKS - 1));
      if (!logs.isEmpty()) {
        return Optional.of(logs.getFirst());
      }
    }
    return Optional.empty();
  }

  /** Returns the newest matching log. */
  public Optional<Log> newest() throws IOException {
    return newest(log -> true);
  }

  /** Searches backwards for the newest log that satisfies the predicate. */
  public Optional<Log> newest(Predicate<Log> filter) throws IOException {
    return search.newest(fromBlock, chain.latestBlock(), filter, startWait());
  }

  /**
   * Searches backwards for the newest log that satisfies the filter, when that log is expected in
   * or shortly before {@code lastBlock}. The search starts with that one block and requests ever
   * wider ranges, because the widest range can hold megabytes of logs of a frequent event.
   */
  public Optional<Log> newestNear(long lastBlock, IoFunction<Log, Boolean> filter)
      throws IOException {
    TimedWait wait = startWait();
    Optional<Log> found = Optional.empty();
    long last = lastBlock;
    for (long span = 1; found.isEmpty() && last >= fromBlock; span *= SPAN_GROWTH) {
      found = newest(Math.max(fromBlock, last - span + 1), last, filter, wait);
      last -= span;
    }
    return found;
  }

  private static TimedWait startWait() {
    return new TimedWait(SEARCH_TIMEOUT, LOG::info, InstantSource.system());
  }

  /**
   * Searches backwards for the newest log that satisfies a predicate, which may send RPC requests.
   * If the predicate throws, the search ends with its exception.
   */
  public Optional<Log> readBackUntil(IoFunction<Log, Boolean> isLast) throws IOException {
    return newest(fromBlock, chain.latestBlock(), isLast, startWait());
  }

  private Optional<Log> newest(long from, long to, IoFunction<Log, Boolean> filter, TimedWait wait)
      throws IOException {
    Predicate<Log> unchecked =
        log -> {
          try {
            return filter.apply(log);
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        };
    try {
      return search.newest(from, to, unchecked, wait);
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
  }
}
