package dev.mallard.node.watchdog;

import dev.mallard.stake.internal.Backoff;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when a node's follower, submitter or signer has stalled, and when to rebuild that part.
 * The limit is how long the part may go without progress. This is a pure state machine, with no
 * clock, thread or I/O.
 *
 * <p>If a rebuild does not end the stall, the next follows after twice the limit. The interval then
 * doubles, up to {@link #BACKOFF_LIMITS_MAX} times the limit. With the default limit of 5 minutes,
 * the intervals are 10, 20, 40 and then 60 minutes.
 */
final class StallTimer {
  /**
   * Work that stays undone counts as stalled only after at least this many attempts, however long
   * they took.
   */
  static final int ATTEMPTS_MIN = 3;

  /** A stall is reported for the time limit divided by this number before the part is rebuilt. */
  private static final int NOTICE_DIVISOR = 5;

  /** The longest back-off between rebuilds, as a multiple of the limit. */
  private static final int BACKOFF_LIMITS_MAX = 12;

  private final long limitMillis;
  private Map<Wait, Start> starts = Map.of();
  private Optional<Stall> stall = Optional.empty();
  private boolean isAnyOverdue;
  private long reportedMillis;
  private long attempts;
  private long attemptMillis;
  private long returns;

  /**
   * Whether a rebuild has abandoned a call, and no call has returned since, so that the stall is
   * still reported. It is also cleared if the part has no call in progress once the time limit has
   * passed again.
   */
  private boolean isUnproven;

  private long backoffMillis;
  private long rebuiltMillis;
  private long stalledLastMillis;

  /**
   * Something that a part waits for. Any change of a field between two observations counts as
   * progress.
   *
   * @param call the number of the call that has not returned, or 0 for work that calls leave undone
   * @param allowanceMillis how long the call may take in addition to the limit
   */
  record Wait(String what, long call, long position, long allowanceMillis) {
    Wait(String what, long call, long position) {
      this(what, call, position, 0);
    }
  }

  /**
   * A part's state at one moment.
   *
   * @param attempts how often the part has finished trying to do its work
   * @param returns how many of its calls have returned, apart from abandoned ones
   */
  record Observation(List<Wait> waits, long attempts, long returns) {}

  /** A wait that has exceeded the limit. */
  record Stall(String what, long sinceMillis) {}

  private record Start(long millis, long attempts) {}

  StallTimer(long limitMillis) {
    this.limitMillis = limitMillis;
  }

  void observe(Observation now, long nowMillis) {
    attemptMillis = now.attempts() == attempts ? attemptMillis : nowMillis;
    attempts = now.attempts();
    isUnproven &=
        now.returns() == returns
            && (hasCall(now.waits()) || nowMillis - rebuiltMillis < limitMillis);
    returns = now.returns();
    Map<Wait, Start> open = new LinkedHashMap<>();
    for (Wait wait : now.waits()) {
      open.put(wait, starts.getOrDefault(wait, new Start(nowMillis, attempts)));
    }
    starts = open;
    Optional<Stall> overdue =
        open.entrySet().stream()
            .filter(wait -> isOverdue(wait.getKey(), wait.getValue(), nowMillis))
            .map(wait -> new Stall(wait.getKey().what(), wait.getValue().millis()))
            .min(Comparator.comparingLong(Stall::sinceMillis));
    if (stall.isEmpty()) {
      reportedMillis = nowMillis;
      if (nowMillis - stalledLastMillis >= BACKOFF_LIMITS_MAX * limitMillis) {
        backoffMillis = 0;
      }
    } else {
      stalledLastMillis = nowMillis;
    }
    isAnyOverdue = overdue.isPresent();
    if (isAnyOverdue || !isUnproven) {
      stall = overdue;
    }
  }

  private static boolean hasCall(Collection<Wait> waits) {
    return waits.stream().anyMatch(wait -> wait.call() > 0);
  }

  /**
   * Returns whether a wait has exceeded the time limit. For undone work, the time counts only up to
   * the end of the last attempt, because a slow attempt in progress may still succeed.
   */
  private boolean isOverdue(Wait wait, Start start, long nowMillis) {
    return wait.call() > 0
        ? nowMillis - start.millis() >= limitMillis + wait.allowanceMillis()
        : attemptMillis - start.millis() >= limitMillis
            && attempts - start.attempts() >= ATTEMPTS_MIN;
  }

  Optional<Stall> stall() {
    return stall;
  }

  boolean isRebuildDue(long nowMillis) {
    return isAnyOverdue
        && nowMillis - reportedMillis >= limitMillis / NOTICE_DIVISOR
        && (backoffMillis == 0 || nowMillis - rebuiltMillis >= backoffMillis);
  }

  void onRebuilt(long nowMillis) {
    isUnproven = hasCall(starts.keySet());
    rebuiltMillis = nowMillis;
    backoffMillis = Backoff.next(backoffMillis, 2 * limitMillis, BACKOFF_LIMITS_MAX * limitMillis);
  }
}
