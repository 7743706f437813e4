package dev.mallard.follow;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the local chain for all streams that begin or end there: reads its heads once, then what
 * each {@link LinkFollower} wants of them. A chain that is away is tried again for ever, with
 * back-off. Whoever drives it calls {@link #look} after a hint, or when the time that it asked for
 * is over; never from two threads at once.
 */
public final class ChainFollower {
  private static final Logger LOG = LoggerFactory.getLogger(ChainFollower.class);

  /** The longest back-off. */
  public static final int BACKOFF_MILLIS_MAX = 10_000;

  private static final int DOUBLINGS_MAX = 6;

  private final ChainConnector chain;
  private final int pollMillis;
  private final LookPace pace;
  private final ChainListener listener;
  private final List<LinkFollower> links = new CopyOnWriteArrayList<>();
  private @Nullable ChainHeads heads;
  private int failures;

  /**
   * One that has not looked yet.
   *
   * @param pollMillis between looks when no hint comes
   */
  public ChainFollower(ChainConnector chain, int pollMillis, ChainListener listener) {
    this.chain = chain;
    this.pollMillis = pollMillis;
    this.pace = new LookPace(pollMillis);
    this.listener = listener;
  }

  /** From the next look on reads what this one wants, too. Any thread. */
  public void add(LinkFollower link) {
    links.add(link);
  }

  /**
   * Makes the next poll read the contracts again even if no block has come. On the polling thread.
   */
  public void refresh() {
    links.forEach(LinkFollower::refresh);
  }

  /**
   * Looks once.
   *
   * @param hinted whether a hint of the chain asked for it
   * @return milliseconds after which to look again if no hint comes
   */
  public int look(boolean hinted) {
    try {
      pace.onLook(hinted, read());
      failures = 0;
      listener.onAnswered();
      return pace.waitMillis();
    } catch (ChainUnavailableException e) {
      failures++;
      // Health says it in the log if it lasts, and when it is over.
      LOG.debug("chain {} not read, attempt {}: {}", chain.rsm(), failures, e.getMessage());
      listener.onUnavailable(String.valueOf(e.getMessage()));
      return Math.min(BACKOFF_MILLIS_MAX, pollMillis << Math.min(failures, DOUBLINGS_MAX));
    }
  }

  /**
   * Whether there was a new block. No link waits for another one: what failed is told at the end.
   */
  private boolean read() throws ChainUnavailableException {

    ChainHeads now = chain.heads();
    ChainHeads before = heads;
    boolean latestMoved = before == null || !before.latest().ref().equals(now.latest().ref());
    if (!now.equals(before)) {
      listener.onHeads(now);
    }
    heads = now;
    @Nullable ChainUnavailableException away = null;
    for (LinkFollower link : links) {
      try {
        link.read(now);
      } catch (ChainUnavailableException e) {
        away = e;
      }
    }
    if (away != null) {
      throw away;
    }
    return latestMoved;
  }
}
