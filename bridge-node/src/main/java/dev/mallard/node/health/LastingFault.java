package dev.mallard.node.health;

import java.util.Optional;

/**
 * Reports a failure only once it has lasted, so that single failed requests do not make a working
 * node unready. Thread-safe.
 */
final class LastingFault {

  /** The minimum time from the first of the consecutive failures until the fault is reported. */
  static final long MILLIS_MIN = 10_000;

  /**
   * The minimum number of consecutive failures. A single request that timed out is not a lasting
   * fault, however long it took.
   */
  static final int FAILURES_MIN = 3;

  private String reason = "";
  private long failures;
  private long sinceMillis;

  synchronized void onFailure(String why, long nowMillis) {
    sinceMillis = failures++ == 0 ? nowMillis : sinceMillis;
    reason = why;
  }

  synchronized void onSuccess() {
    failures = 0;
  }

  /** Returns why the last attempt failed, or empty if it succeeded. */
  synchronized Optional<String> last() {
    return failures == 0 ? Optional.empty() : Optional.of(reason);
  }

  /**
   * Returns the reason of the last failure if the fault has lasted long enough to be reported, and
   * otherwise empty.
   */
  synchronized Optional<String> lasting(long nowMillis) {
    return last().filter(_ -> failures >= FAILURES_MIN && nowMillis - sinceMillis >= MILLIS_MIN);
  }
}
