package dev.mallard.watcher.webhook;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the next notification so that one that keeps failing does not block the others. Its
 * memory is bounded by the list that it chooses from. Not thread-safe.
 *
 * @param <T> a notification
 */
public final class Retries<T> {
  /**
   * How long a refused notification is still retried, counted from when the receiver has shown that
   * it works by accepting another notification.
   */
  public static final Duration REFUSED_MAX = Duration.ofMinutes(10);

  private final Set<T> tried = new HashSet<>();
  private final Set<T> refused = new HashSet<>();
  private final Map<T, Instant> deadlines = new HashMap<>();

  /**
   * Returns the first notification that has not failed in the current pass through the list. Once
   * all have failed, a new pass begins.
   */
  public Optional<T> next(List<T> byPriority) {
    tried.retainAll(byPriority);
    refused.retainAll(byPriority);
    deadlines.keySet().retainAll(byPriority);
    if (tried.containsAll(byPriority)) {
      tried.clear();
    }
    return byPriority.stream().filter(one -> !tried.contains(one)).findFirst();
  }

  /**
   * Records that the receiver has accepted a notification. The next choice starts at the top of the
   * list, because a more urgent notification that failed earlier may succeed too.
   */
  public void onAccepted(Instant now) {
    tried.clear();
    refused.forEach(one -> deadlines.putIfAbsent(one, now.plus(REFUSED_MAX)));
  }

  /** Records a failure, and returns whether to give the notification up. */
  public boolean onFailed(T notification, boolean isRefusal, Instant now) {
    tried.add(notification);
    if (isRefusal) {
      refused.add(notification);
    }
    return isRefusal && !now.isBefore(deadlines.getOrDefault(notification, Instant.MAX));
  }
}
