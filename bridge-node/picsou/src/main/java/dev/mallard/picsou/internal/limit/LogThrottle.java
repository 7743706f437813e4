package dev.mallard.picsou.internal.limit;

import dev.mallard.stake.internal.Backoff;
import java.util.Map;

/**
 * Limits how often events that other parties trigger are logged. The first event of a subject is
 * logged at once, and the next after a minute. While the events continue, the interval doubles up
 * to an hour. Suppressed events are counted, so that the next log line can report them.
 * Thread-safe.
 *
 * @param <S> the key by which events are grouped, for example the kind of a peer's fault
 */
public final class LogThrottle<S> {
  /**
   * The minimum interval between two log lines about the same subject. The interval starts at this
   * value, and doubles while the events continue.
   */
  public static final long PAUSE_MILLIS = 60_000;

  private static final long PAUSE_MILLIS_MAX = 60 * PAUSE_MILLIS;

  /**
   * The maximum number of tracked subjects. A further subject evicts the one that was added first.
   */
  private static final int SUBJECTS_MAX = 1024;

  private static final class Line {
    private long loggedAtMillis;
    private long pauseMillis = PAUSE_MILLIS;
    private long suppressed;
  }

  private final Map<S, Line> lines = BoundedMap.fifo(SUBJECTS_MAX);

  /**
   * Counts an event and decides whether it should be logged.
   *
   * @return the number of events since the last log line, including this one, or 0 if this event
   *     should not be logged
   */
  public synchronized long recordEvent(S subject, long nowMillis) {
    Line line = lines.get(subject);
    if (line == null) {
      line = new Line();
      lines.put(subject, line);
    } else if (nowMillis - line.loggedAtMillis < line.pauseMillis) {
      line.suppressed++;
      return 0;
    } else {
      boolean hasSubsided = nowMillis - line.loggedAtMillis >= 2 * line.pauseMillis;
      line.pauseMillis =
          hasSubsided ? PAUSE_MILLIS : Backoff.next(line.pauseMillis, PAUSE_MILLIS_MAX);
    }
    long events = line.suppressed + 1;
    line.loggedAtMillis = nowMillis;
    line.suppressed = 0;
    return events;
  }
}
