package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.limit.LogThrottle;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the connectivity and faults of one peer without flooding the log. An outage is logged when
 * it has lasted a while and when it ends; short outages are not logged. Outages are logged at INFO
 * level, because other replicas take over and a health check fails if too many peers are offline.
 * Thread-safe.
 */
final class PeerLog {
  /**
   * How long a peer must be disconnected before that is logged. It is meant to keep quick restarts
   * out of the log.
   */
  static final long OUTAGE_MILLIS_MIN = 10_000;

  /** The maximum number of distinct reasons logged for one outage. */
  private static final int REASONS_MAX = 3;

  /** The maximum number of lines per hour that report the peer as unreachable. */
  private static final int LINES_MAX = 6;

  private static final long HOUR_MILLIS = 3_600_000;

  private static final Logger LOG = LoggerFactory.getLogger(PeerLog.class);

  private final Supplier<String> name;
  private final LogThrottle<PeerFault> faults = new LogThrottle<>();

  /** The reasons already logged for the current outage; empty while the peer is connected. */
  private final Set<String> loggedReasons = new HashSet<>();

  private boolean wasEverConnected;
  private long disconnectedAtMillis;
  private long hourAtMillis;
  private int lines;

  PeerLog(Supplier<String> name) {
    this.name = name;
  }

  synchronized void onUp(long nowMillis) {
    if (!loggedReasons.isEmpty()) {
      LOG.info(
          "peer {} is connected again after {} s",
          name.get(),
          (nowMillis - disconnectedAtMillis) / 1000);
    } else if (!wasEverConnected) {
      LOG.info("peer {} is connected", name.get());
    }
    wasEverConnected = true;
    loggedReasons.clear();
  }

  synchronized void onDown(long nowMillis) {
    disconnectedAtMillis = nowMillis;
  }

  /**
   * Logs that the peer is still unreachable, once the outage has lasted {@link #OUTAGE_MILLIS_MIN}.
   * Each reason is logged once per outage, and the lines per outage and per hour are limited.
   */
  synchronized void onStillDisconnected(String reason, long nowMillis) {
    if (nowMillis - disconnectedAtMillis >= OUTAGE_MILLIS_MIN
        && loggedReasons.size() < REASONS_MAX
        && !loggedReasons.contains(reason)
        && tryCountLine(nowMillis)) {
      loggedReasons.add(reason);
      LOG.info("peer {} is unreachable: {}", name.get(), reason);
    }
  }

  private boolean tryCountLine(long nowMillis) {
    if (nowMillis - hourAtMillis >= HOUR_MILLIS) {
      hourAtMillis = nowMillis;
      lines = 0;
    }
    lines++;
    return lines <= LINES_MAX;
  }

  /** Logs a protocol violation by the peer, throttled for each kind of fault. */
  void onFault(PeerFault fault, String reason, long nowMillis) {
    long times = faults.recordEvent(fault, nowMillis);
    if (times > 0) {
      LOG.warn(
          "peer {} violated the protocol ({}): {}; count={}. Repeated violations cause a temporary"
              + " ban",
          name.get(),
          fault,
          reason,
          times);
    }
  }
}
