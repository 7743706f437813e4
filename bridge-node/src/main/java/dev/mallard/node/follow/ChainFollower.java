package dev.mallard.node.follow;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.internal.Backoff;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the local chain for all streams that begin or end on it. Each poll reads the chain's
 * heads once, and then lets every {@link LinkFollower} read up to them. While all streams are idle,
 * a poll only looks for a new block. An unreachable chain is retried indefinitely, with exponential
 * back-off.
 *
 * <p>The caller invokes {@link #poll} after a new-head notification, or when the delay that the
 * last call returned has passed, and never from two threads at once.
 */
public final class ChainFollower {
  private static final Logger LOG = LoggerFactory.getLogger(ChainFollower.class);

  /** The longest delay between polls after repeated failures. */
  public static final int BACKOFF_MILLIS_MAX = 10_000;

  private static final int DOUBLINGS_MAX = 6;

  private final ChainConnector chain;
  private final int pollMillis;
  private final PollInterval interval;
  private final ChainListener listener;
  private final List<LinkFollower> links = new CopyOnWriteArrayList<>();
  private @Nullable ChainHeads heads;
  private int failures;
  private boolean areHeadsDue;
  private long headReads;
  private final AtomicBoolean isRebuildDue = new AtomicBoolean();
  private final AtomicLong polls = new AtomicLong();
  private volatile Map<String, Long> waits = Map.of();
  private volatile boolean isHalted;

  /**
   * Creates a follower that has not polled yet.
   *
   * @param pollMillis the interval between polls while no new-head notifications arrive
   */
  public ChainFollower(ChainConnector chain, int pollMillis, ChainListener listener) {
    this.chain = chain;
    this.pollMillis = pollMillis;
    this.interval = new PollInterval(pollMillis);
    this.listener = listener;
  }

  /**
   * Adds the follower of the streams with one remote chain, which is read from the next poll on.
   * May be called from any thread.
   */
  public void add(LinkFollower link) {
    links.add(link);
  }

  /** Stops following the streams with one remote chain. May be called from any thread. */
  public void remove(StreamId outgoing) {
    links.removeIf(link -> {
      boolean isRemoved = link.outgoing().equals(outgoing);
      if (isRemoved) {
        link.close();
      }
      return isRemoved;
    });
  }

  /**
   * Makes the next poll read the contracts again even if there is no new block. Must be called on
   * the polling thread.
   */
  public void refresh() {
    links.forEach(LinkFollower::refresh);
  }

  /**
   * Stops reporting the Inbox's events to the listeners, even from a query that is still in flight.
   * May be called from any thread.
   */
  public void close() {
    links.forEach(LinkFollower::close);
  }

  /**
   * Makes the next poll discard everything that the follower and the connector have cached, as a
   * restart would. The read positions are kept, and a halted stream stays halted. May be called
   * from any thread.
   */
  public void rebuild() {
    isRebuildDue.set(true);
  }

  /**
   * Returns the reads that were due in the last poll and did not complete, so that the watchdog can
   * detect a stall. Each key describes a read, and its value changes when that read makes progress.
   * May be called from any thread.
   */
  public Map<String, Long> waits() {
    return waits;
  }

  /** Returns the number of polls that have ended. May be called from any thread. */
  public long polls() {
    return polls.get();
  }

  /** Returns whether a reorg has halted a stream. May be called from any thread. */
  public boolean isHalted() {
    return isHalted;
  }

  /**
   * Polls the chain once.
   *
   * @param isNotified whether a new-head notification triggered this poll
   * @return the milliseconds after which to poll again unless a notification arrives earlier
   */
  public int poll(boolean isNotified) {
    try {
      interval.onPoll(isNotified, read());
      failures = 0;
      listener.onPollSucceeded();
      return interval.waitMillis();
    } catch (ChainUnavailableException e) {
      failures++;
      // Debug level suffices: the health check logs a lasting failure, and the recovery from it.
      LOG.debug("chain {}: poll failed, attempt {}: {}", chain.rsm(), failures, e.getMessage());
      FailureKind.HISTORY_LOST
          .findIn(e)
          .ifPresent(lost -> listener.onHistoryLost(String.valueOf(lost.getMessage())));
      listener.onUnavailable(String.valueOf(e.getMessage()));
      return (int) Backoff.delay(pollMillis, Math.min(failures, DOUBLINGS_MAX), BACKOFF_MILLIS_MAX);
    } finally {
      publishWaits();
    }
  }

  private void publishWaits() {
    Map<String, Long> open = new TreeMap<>();
    if (areHeadsDue) {
      open.put("the chain's heads", headReads);
    }
    links.forEach(link -> link.addWaits(open));
    waits = open;
    isHalted = links.stream().anyMatch(LinkFollower::isHalted);
    polls.incrementAndGet();
  }

  /**
   * Reads the heads, runs every {@link LinkFollower}, and returns whether there is a new block. A
   * failing follower does not hold up the others; its exception is thrown after all have been read.
   */
  private boolean read() throws ChainUnavailableException {
    areHeadsDue = true;
    if (isRebuildDue.getAndSet(false)) {
      links.replaceAll(LinkFollower::rebuilt);
      heads = null;
      chain.dropCaches();
    }
    ChainHeads before = heads;
    boolean isIdle =
        failures == 0 && !links.isEmpty() && links.stream().allMatch(LinkFollower::isIdle);
    ChainHeads now = isIdle && before != null ? chain.headsWhileIdle(before) : chain.heads();
    areHeadsDue = false;
    headReads++;
    if (isIdle && now.equals(before) && !chain.continuity().isInDoubt()) {
      links.forEach(LinkFollower::readEvents);
      return false;
    }
    boolean latestMoved = before == null || !before.latest().ref().equals(now.latest().ref());
    if (!now.equals(before)) {
      listener.onHeads(now);
    }
    heads = now;
    @Nullable ChainUnavailableException failure = null;
    for (LinkFollower link : links) {
      try {
        link.read(now);
      } catch (ChainUnavailableException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return latestMoved;
  }
}
