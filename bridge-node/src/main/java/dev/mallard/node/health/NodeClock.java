package dev.mallard.node.health;

/**
 * A node's monotonic clock and wall clock. Prefer the monotonic clock for ages and deadlines,
 * because an operator cannot set it.
 */
public interface NodeClock {

  /** The clocks of this machine. */
  NodeClock SYSTEM =
      new NodeClock() {
        @Override
        public long nowMillis() {
          return System.nanoTime() / 1_000_000L;
        }

        @Override
        public long wallMillis() {
          return System.currentTimeMillis();
        }
      };

  /** Returns the monotonic time in milliseconds. */
  long nowMillis();

  /**
   * Returns the wall-clock time in milliseconds since the Unix epoch, for display and for comparing
   * with a chain's time.
   */
  long wallMillis();
}
