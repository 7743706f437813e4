package dev.mallard.limit;

import java.util.Map;

/**
 * Keeps what others cause from filling the log: each subject has a line at once, the next after a
 * minute, and while it goes on each further one after twice as long, up to an hour. A line can say
 * how often it happened since the last. Any thread.
 *
 * @param <S> what lines are about, for example a peer's kind of fault
 */
public final class LogThrottle<S> {
  /** Between the first two lines on one subject. */
  public static final long PAUSE_MILLIS = 60_000;

  private static final long PAUSE_MILLIS_MAX = 60 * PAUSE_MILLIS;

  /** Further subjects push out the one that was first met longest ago. */
  private static final int SUBJECTS_MAX = 1024;

  private static final class Line {
    private long atMillis;
    private long pauseMillis = PAUSE_MILLIS;
    private long silent;
  }

  private final Map<S, Line> lines = BoundedMap.fifo(SUBJECTS_MAX);

  /**
   * Counts one more event.
   *
   * @return how many there were since the last line, this one included; 0 while no line is due
   */
  public synchronized long due(S subject, long nowMillis) {
    Line line = lines.get(subject);
    if (line == null) {
      line = new Line();
      lines.put(subject, line);
    } else if (nowMillis - line.atMillis < line.pauseMillis) {
      line.silent++;
      return 0;
    } else {
      boolean isOver = nowMillis - line.atMillis >= 2 * line.pauseMillis;
      line.pauseMillis = isOver ? PAUSE_MILLIS : Math.min(PAUSE_MILLIS_MAX, 2 * line.pauseMillis);
    }
    long events = line.silent + 1;
    line.atMillis = nowMillis;
    line.silent = 0;
    return events;
  }
}
