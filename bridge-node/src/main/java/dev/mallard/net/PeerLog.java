package dev.mallard.net;

import dev.mallard.c3b.base.PeerFault;
import dev.mallard.limit.LogThrottle;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the log says of one peer. That it is away is one line, that it is back is another; a moment
 * is no news. Not a warning: others do its part, and health warns when too many are away. Any
 * thread.
 */
final class PeerLog {
  /** Longer than a restart takes. */
  static final long AWAY_MILLIS = 10_000;

  /** Of one absence, so many reasons have a line. */
  private static final int REASONS_MAX = 3;

  /** So many lines in an hour may begin an absence. */
  private static final int LINES_MAX = 6;

  private static final long HOUR_MILLIS = 3_600_000;

  private static final Logger LOG = LoggerFactory.getLogger(PeerLog.class);

  private final Supplier<String> name;
  private final LogThrottle<PeerFault> faults = new LogThrottle<>();

  /** Why it is away, as far as the log has said so; empty once it is back. */
  private final Set<String> reasonsTold = new HashSet<>();

  private boolean wasThere;
  private long goneAtMillis;
  private long hourAtMillis;
  private int lines;

  PeerLog(Supplier<String> name) {
    this.name = name;
  }

  synchronized void onUp(long nowMillis) {
    if (!reasonsTold.isEmpty()) {
      LOG.info(
          "peer {} is connected again after {} s", name.get(), (nowMillis - goneAtMillis) / 1000);
    } else if (!wasThere) {
      LOG.info("peer {} is connected", name.get());
    }
    wasThere = true;
    reasonsTold.clear();
  }

  synchronized void onDown(long nowMillis) {
    goneAtMillis = nowMillis;
  }

  /** The peer is still away. */
  synchronized void onAway(String reason, long nowMillis) {
    if (nowMillis - goneAtMillis >= AWAY_MILLIS
        && reasonsTold.size() < REASONS_MAX
        && !reasonsTold.contains(reason)
        && isRoom(nowMillis)) {
      reasonsTold.add(reason);
      LOG.info("peer {} is unreachable, other replicas take over: {}", name.get(), reason);
    }
  }

  private boolean isRoom(long nowMillis) {
    if (nowMillis - hourAtMillis >= HOUR_MILLIS) {
      hourAtMillis = nowMillis;
      lines = 0;
    }
    lines++;
    return lines <= LINES_MAX;
  }

  /** The peer was caught at something. */
  void onFault(PeerFault fault, String reason, long nowMillis) {
    long times = faults.due(fault, nowMillis);
    if (times > 0) {
      LOG.warn(
          "peer {} broke the rules, {}: {}. Times: {}. If it keeps at it, it is left alone for a while",
          name.get(),
          fault,
          reason,
          times);
    }
  }
}
