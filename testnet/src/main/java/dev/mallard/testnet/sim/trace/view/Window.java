package dev.mallard.testnet.sim.trace.view;

/**
 * The time window of a run that a diagram shows.
 *
 * @param fromMillis the start, in virtual time
 * @param toMillis the end, in virtual time; a value beyond the end of the run selects the rest of
 *     the run
 */
public record Window(long fromMillis, long toMillis) {
  /** The whole run. */
  public static final Window ALL = new Window(0, Long.MAX_VALUE);

  public Window {
    if (fromMillis < 0 || toMillis <= fromMillis) {
      throw new IllegalArgumentException(
          "a time window must end after it begins, got " + fromMillis + " to " + toMillis + " ms");
    }
  }

  boolean overlaps(long from, long to) {
    return from <= toMillis && to >= fromMillis;
  }

  boolean contains(long at) {
    return at >= fromMillis && at <= toMillis;
  }
}
