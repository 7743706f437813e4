package dev.mallard.node;

import java.util.Optional;

/**
 * Reports a failure only once it has lasted, so that single failed requests do not make a working
 * node unready. Thread-safe.
 */
final class LastingFault {

  /** A fault is reported after this long without a success. */
  static final long MILLIS_MIN = 10_000;

  /** One request that timed out is no lasting fault, however long it took. */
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

  /** The reason of the last attempt, if that failed. */
  synchronized Optional<String> last() {
    return failures == 0 ? Optional.empty() : Optional.of(reason);
  }

  /** The reason, if the fault has lasted. */
  synchronized Optional<String> lasting(long nowMillis) {
    return last().filter(_ -> failures >= FAILURES_MIN && nowMillis - sinceMillis >= MILLIS_MIN);
  }
}
