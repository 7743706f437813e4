package dev.mallard.node.index;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the gaps of the message index in the background. The gaps of all remote chains' streams
 * take turns within one budget, {@code index.reads-per-second}. A read is one call of a {@link
 * dev.mallard.chain.ChainHistory}, or one step of another source. Without gaps, the backfill makes
 * no request.
 *
 * <p>One thread calls {@link #step}; any thread may add or remove a {@link LinkIndex}.
 */
public final class Backfill {
  private static final Logger LOG = LoggerFactory.getLogger(Backfill.class);
  private static final long SECOND_MILLIS = 1_000;

  /** Fills one kind of gap. */
  @FunctionalInterface
  interface Task {
    /** Makes one read if one is due, and returns whether it did. */
    boolean step(long nowMillis) throws IOException;
  }

  private record Turn(LinkIndex link, Task task, RetryPause failures) {}

  private final long readMillis;
  private final List<Turn> turns = new CopyOnWriteArrayList<>();
  private int next;
  private boolean isTraceLogged;

  public Backfill(int readsPerSecond) {
    this.readMillis = Math.ceilDiv(SECOND_MILLIS, readsPerSecond);
  }

  public void add(LinkIndex link) {
    link.tasks().forEach(task -> turns.add(new Turn(link, task, RetryPause.afterFailure())));
  }

  public void remove(LinkIndex link) {
    turns.removeIf(turn -> turn.link().equals(link));
  }

  /** Makes at most one read, and returns the milliseconds to wait before the next call. */
  public long step(long nowMillis) {
    List<Turn> all = List.copyOf(turns);
    for (int i = 0; i < all.size(); i++) {
      Turn turn = all.get(next % all.size());
      next = (next + 1) % all.size();
      if (turn.failures().isDue(nowMillis) && take(turn, nowMillis)) {
        return readMillis;
      }
    }
    return SECOND_MILLIS;
  }

  private boolean take(Turn turn, long nowMillis) {
    try {
      boolean hasRead = turn.task().step(nowMillis);
      turn.failures().reset();
      return hasRead;
    } catch (IOException e) {
      LOG.debug("could not fill a gap of the message index, will retry: {}", e.getMessage());
    } catch (RuntimeException e) { // For example, malformed RPC data.
      if (!isTraceLogged) {
        LOG.warn("could not fill a gap of the message index, will retry", e);
      }
      isTraceLogged = true;
    }
    turn.failures().pause(nowMillis);
    return true;
  }

  static void requireStored(boolean isStored) throws IOException {
    if (!isStored) {
      throw new IOException("the message index has stopped");
    }
  }
}
