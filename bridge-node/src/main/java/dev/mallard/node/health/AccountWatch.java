package dev.mallard.node.health;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.node.follow.ReadPace;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically polls the local chain for two inputs of the health checks: the balance of the
 * account that pays for deliveries, and whether receipts have reported the outcome of all sent
 * messages. Runs on the chain follower's thread.
 */
final class AccountWatch {
  /**
   * The number of blocks between two reads of the account's balance and the streams' receipts. Not
   * reading at every block keeps the RPC load of an idle node low.
   */
  static final int POLL_BLOCKS = 16;

  /**
   * The longest time between two polls while something needs attention: a read has failed, the
   * balance is low, transactions are stuck, a receipt is outstanding, or no block arrives.
   */
  static final long POLL_MILLIS_MAX = 30_000;

  /** The longest time between two polls while blocks arrive and nothing needs attention. */
  private static final long IDLE_POLL_MILLIS_MAX = 180_000;

  private static final Logger LOG = LoggerFactory.getLogger(AccountWatch.class);

  private final ChainConnector chain;
  private final BridgeAddress account;
  private final List<SourceStream> sources = new CopyOnWriteArrayList<>();
  private final ChainStatus chainStatus;
  private final ReadPace pace = new ReadPace(POLL_BLOCKS);
  private final AtomicBoolean hasNewSource = new AtomicBoolean();
  private boolean hasFailed;

  AccountWatch(ChainConnector chain, BridgeAddress account, ChainStatus chainStatus) {
    this.chain = chain;
    this.account = account;
    this.chainStatus = chainStatus;
  }

  /**
   * Adds an outgoing stream whose receipts are checked at each poll. May be called on any thread.
   */
  void add(SourceStream source) {
    sources.add(source);
    hasNewSource.set(true);
  }

  void remove(SourceStream source) {
    sources.remove(source);
  }

  /**
   * Reads the balance of the account that pays for deliveries, and checks whether the sent messages
   * all have receipts. Does nothing unless a read is due. Called after each successful poll of the
   * chain.
   *
   * @param block the number of the newest block
   */
  void onChainPolled(long block, long nowMillis) {
    if (hasNewSource.getAndSet(false)) {
      // Poll at once for a new stream, because all of its messages count as pending until its
      // receipts have been checked.
      pace.reset();
    }
    if (!pace.tryRead(
        block, nowMillis, mayWait(nowMillis) ? IDLE_POLL_MILLIS_MAX : POLL_MILLIS_MAX)) {
      return;
    }
    hasFailed = false;
    try {
      chain.funds(account, Math.max(1, sources.size())).ifPresent(chainStatus::onFunds);
      for (SourceStream source : sources) {
        long sent = source.status().count();
        if (sent > chainStatus.reported(source.stream()) && chain.isAllReported(source.stream())) {
          chainStatus.onReported(source.stream(), sent);
        }
      }
    } catch (ChainUnavailableException e) {
      hasFailed = true;
      LOG.debug("could not poll the account, will retry: {}", e.getMessage());
    }
  }

  private boolean mayWait(long nowMillis) {
    return !hasFailed
        && chainStatus.millisSinceBlock(nowMillis) < POLL_MILLIS_MAX
        && !chainStatus.isLowOnFunds()
        && chain.sendingProblem().isEmpty()
        && sources.stream()
            .allMatch(source -> source.status().count() <= chainStatus.reported(source.stream()));
  }
}
