package dev.mallard.index;

/** A pause that doubles with each repetition. Not thread-safe. */
final class Backoff {
  private final long firstMillis;
  private final long millisMax;
  private long pauseMillis;
  private long dueMillis = Long.MIN_VALUE;

  private Backoff(long firstMillis, long millisMax) {
    this.firstMillis = firstMillis;
    this.millisMax = millisMax;
  }

  static Backoff afterFailure() {
    return new Backoff(1_000, 15_000);
  }

  /** Pruned history is requested again, because an archive node or a peer may come online. */
  static Backoff afterPruned() {
    return new Backoff(30_000, 3_600_000);
  }

  boolean isDue(long nowMillis) {
    return nowMillis >= dueMillis;
  }

  void pause(long nowMillis) {
    pauseMillis = Math.clamp(2 * pauseMillis, firstMillis, millisMax);
    dueMillis = nowMillis + pauseMillis;
  }

  void reset() {
    pauseMillis = 0;
    dueMillis = Long.MIN_VALUE;
  }
}
