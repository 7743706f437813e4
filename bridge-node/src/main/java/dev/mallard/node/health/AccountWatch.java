package dev.mallard.node.health;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.replica.source.SourceStream;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically polls the local chain for two facts that operators need early: the submitter
 * account's balance, and whether all sent messages are reported as executed. Runs on the chain
 * follower's thread.
 */
final class AccountWatch {
  /** The number of blocks between two polls, which keeps the RPC load of an idle node low. */
  static final int POLL_BLOCKS = 16;

  /**
   * The longest time between two polls, because an idle chain may never produce {@link
   * #POLL_BLOCKS} further blocks.
   */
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

  /** Adds an outgoing stream to the polled streams. May be called on any thread. */
  void add(SourceStream source) {
    sources.add(source);
  }

  /**
   * Polls the account and the streams if enough blocks or time have passed. Called after each
   * successful poll of the chain.
   *
   * @param block the number of the newest block
   */
  void onChainPolled(long block, long nowMillis) {
    if (block < nextBlock
        && block > nextBlock - 2 * POLL_BLOCKS
        && nowMillis - polledAtMillis < POLL_MILLIS_MAX) {
      return;
    }
    nextBlock = block + POLL_BLOCKS;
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
      LOG.debug("could not poll the account, will retry: {}", e.getMessage());
    }
  }
}
