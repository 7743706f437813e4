package dev.mallard.evm.client;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.LogSearch;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.web3j.protocol.core.methods.response.Log;

/** The logs of one event of one contract from a block on, read in ranges that the node serves. */
public record EventQuery(ChainClient chain, LogSearch search, long fromBlock) {
  private static final Logger LOG = LoggerFactory.getLogger(EventQuery.class);
  private static final Duration SEARCH_TIMEOUT = Duration.ofMinutes(10);

  /** Blocks whose logs {@link #forEach} holds in memory at once. */
  private static final long WINDOW_BLOCKS = 10_000;

  /** The same from another block on. */
  public EventQuery since(long block) {
    return new EventQuery(chain, search, block);
  }

  /** All, in order. */
  public List<Log> all() throws IOException {
    return upTo(chain.latestBlock());
  }

  /** Those up to and including a block, in order. */
  public List<Log> upTo(long block) throws IOException {
    return search.all(fromBlock, block);
  }

  /** The same for more logs than fit in memory. */
  public void forEach(long lastBlock, Consumer<Log> each) throws IOException {
    for (long first = fromBlock; first <= lastBlock; first += WINDOW_BLOCKS) {
      search.all(first, Math.min(lastBlock, first + WINDOW_BLOCKS - 1)).forEach(each);
    }
  }

  /** The newest one. */
  public Optional<Log> newest() throws IOException {
    return newest(log -> true);
  }

  /** The newest one that fits, searched backwards. */
  public Optional<Log> newest(Predicate<Log> fits) throws IOException {
    TimedWait wait = new TimedWait(SEARCH_TIMEOUT, LOG::info, InstantSource.system());
    return search.newest(fromBlock, chain.latestBlock(), fits, wait);
  }
}
