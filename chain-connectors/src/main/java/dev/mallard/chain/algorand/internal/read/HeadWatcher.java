package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.NodeStatus;
import dev.mallard.stake.internal.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for new blocks by long polling, on a thread of its own. It reads each new block, and then
 * notifies a listener, which therefore needs no request to learn the head.
 */
public final class HeadWatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HeadWatcher.class);

  /**
   * How often the watcher checks again whether a quorum of algods has a new block. The pauses add
   * up to 0.75 s, in which a block normally reaches the other algods.
   */
  private static final int QUORUM_RETRIES = 4;

  private static final Duration QUORUM_PAUSE_MIN = Duration.ofMillis(50);

  private final AlgodPool pool;
  private final BlockReader blocks;
  private final AtomicBoolean isHeadFresh = new AtomicBoolean();
  private final Duration pause;
  private final Runnable listener;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("algod-heads").unstarted(this::run);
  private volatile boolean isClosed;

  /**
   * Creates a watcher that has not started.
   *
   * @param pause the time between requests that bring no new block
   */
  public HeadWatcher(AlgodPool pool, BlockReader blocks, Duration pause, Runnable listener) {
    this.pool = pool;
    this.blocks = blocks;
    this.pause = pause;
    this.listener = listener;
  }

  public void start() {
    thread.start();
  }

  /**
   * Returns the newest block. The first call after the listener was notified returns the block that
   * was just read. Other calls ask algod, so that polling still finds a block that the long poll
   * has missed.
   */
  public BlockHead latest() throws ChainUnavailableException {
    return isHeadFresh.getAndSet(false) ? blocks.known().orElseThrow() : blocks.latest();
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }

  private void run() {
    long round = 0;
    while (!isClosed) {
      try {
        long before = round;
        round = roundAfter(before);
        if (round > before) {
          listener.run();
        } else {
          LockSupport.parkNanos(pause.toNanos());
        }
      } catch (RuntimeException e) {
        LOG.error(
            "chain {}: internal error while waiting for a block, will retry", pool.chain(), e);
        LockSupport.parkNanos(pause.toNanos());
      }
    }
  }

  /** Waits for a later round and reads its block. Returns the last round, which may be the same. */
  public long roundAfter(long round) {
    Algod algod = pool.inUse();
    NodeStatus status;
    try {
      // A failure does not count against the algod: a proxy may end long requests.
      status = algod.waitForBlockAfter(round);
    } catch (AlgodException e) {
      LOG.debug("chain {}: no new-head notification: {}", pool.chain(), e.getMessage());
      isHeadFresh.set(false);
      return round;
    }
    if (status.lastRound() <= round) {
      return pool.quorum() > 1 ? round : status.lastRound();
    }
    AlgodPool.Announcement announced = new AlgodPool.Announcement(algod, status);
    if (pool.quorum() > 1) {
      return confirmedAfter(round, announced);
    }
    isHeadFresh.set(follow(announced));
    return status.lastRound();
  }

  /**
   * Waits briefly until a quorum of algods confirms a round after the given one, and returns it.
   * Returns the given round if that does not happen.
   */
  private long confirmedAfter(long round, AlgodPool.Announcement announced) {
    for (int retry = 0; follow(announced); retry++) {
      long confirmed = blocks.known().orElseThrow().ref().number();
      if (confirmed > round) {
        isHeadFresh.set(true);
        return confirmed;
      }
      if (retry == QUORUM_RETRIES) {
        break;
      }
      LockSupport.parkNanos(Backoff.delay(QUORUM_PAUSE_MIN.toNanos(), retry));
    }
    isHeadFresh.set(false);
    return round;
  }

  private boolean follow(AlgodPool.Announcement announced) {
    try {
      BlockHead _ = blocks.latest(Optional.of(announced));
      return true;
    } catch (ChainUnavailableException e) {
      // The listener's own read repeats the attempt, and reports the failure.
      LOG.debug("the announced block was not read: {}", e.getMessage());
      return false;
    }
  }
}
