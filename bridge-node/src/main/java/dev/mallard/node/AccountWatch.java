package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.replica.SourceStream;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the chain now and then what operators should know in time: what the submitting account has,
 * whether what was sent is known to be executed. On the follower's thread.
 */
final class AccountWatch {
  /** Blocks between two looks: an idle node should cost nothing. */
  static final int BLOCKS = 16;

  /** The longest time between two polls: an idle chain may never produce so many blocks. */
  static final long POLL_MILLIS_MAX = 30_000;

  private static final Logger LOG = LoggerFactory.getLogger(AccountWatch.class);

  private final ChainConnector chain;
  private final BridgeAddress account;
  private final List<SourceStream> sources = new CopyOnWriteArrayList<>();
  private final ChainStatus chainStatus;
  private long nextBlock;
  private long polledAtMillis;

  AccountWatch(ChainConnector chain, BridgeAddress account, ChainStatus chainStatus) {
    this.chain = chain;
    this.account = account;
    this.chainStatus = chainStatus;
  }

  /** From now on looks at the messages of this stream, too. Any thread. */
  void add(SourceStream source) {
    sources.add(source);
  }

  /** The chain was looked at; its newest block has this number. */
  void onLook(long block, long nowMillis) {
    if (block < nextBlock
        && block > nextBlock - 2 * BLOCKS
        && nowMillis - polledAtMillis < POLL_MILLIS_MAX) {
      return;
    }
    nextBlock = block + BLOCKS;
    polledAtMillis = nowMillis;
    try {
      chain.funds(account, Math.max(1, sources.size())).ifPresent(chainStatus::onFunds);
      for (SourceStream source : sources) {
        long sent = source.status().count();
        if (sent > chainStatus.reported(source.stream()) && chain.isAllReported(source.stream())) {
          chainStatus.onReported(source.stream(), sent);
        }
      }
    } catch (ChainUnavailableException e) {
      LOG.debug("looking at the account later: {}", e.getMessage());
    }
  }
}
