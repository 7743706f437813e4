package dev.mallard.watch;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps the active alerts, logs their changes, and queues them durably for the webhook.
 * Thread-safe.
 */
final class Alerts {
  /** Bounds the queue while the webhook is unreachable. */
  static final int QUEUED_MAX = 256;

  static final Duration REPEAT_INTERVAL = Duration.ofHours(1);

  private static final Logger LOG = LoggerFactory.getLogger(Alerts.class);
  private static final String FILE = "alerts";

  private final WatchStore store;
  private final InstantSource clock;
  private final boolean hasWebhook;
  private final Map<String, Active> active = new LinkedHashMap<>();
  private final List<Notification> queue = new ArrayList<>();

  /** A copy for the REST thread, which must not wait for the disk. */
  private volatile Saved published;

  /** An alert of one part of the watcher, and when it was last announced. */
  record Active(String owner, Alert alert, Instant announcedAt) {}

  /** The start, repetition or end of an alert. Its id stays the same if it is sent again. */
  record Notification(String id, boolean firing, Instant time, Alert alert) {}

  record Saved(List<Active> active, List<Notification> queue) {}

  Alerts(WatchStore store, InstantSource clock, boolean hasWebhook) throws IOException {
    this.store = store;
    this.clock = clock;
    this.hasWebhook = hasWebhook;
    this.published = store.read(FILE, Saved.class).orElse(new Saved(List.of(), List.of()));
    for (Active stored : published.active()) {
      active.put(stored.alert().key(), stored);
      LOG.warn(
          "Before this start: [{}] {}", stored.alert().kind().label(), stored.alert().detail());
    }
    if (hasWebhook) {
      queue.addAll(published.queue());
    }
  }

  /** Replaces the alerts of one part of the watcher. */
  synchronized void update(String owner, List<Alert> alerts) {
    Instant now = clock.instant();
    Set<String> keys = new HashSet<>();
    for (Alert alert : alerts) {
      keys.add(alert.key());
      Optional<Instant> announced =
          Optional.ofNullable(active.get(alert.key()))
              .filter(old -> !hasNewRemedy(old.alert(), alert))
              .map(Active::announcedAt)
              .filter(
                  time -> !alert.kind().isCritical() || now.isBefore(time.plus(REPEAT_INTERVAL)));
      if (announced.isEmpty()) {
        LOG.atLevel(alert.kind().isCritical() ? Level.ERROR : Level.WARN)
            .log("[{}] {}. To do: {}", alert.kind().label(), alert.detail(), alert.remedy());
        enqueue(alert, /* firing= */ true);
      }
      active.put(alert.key(), new Active(owner, alert, announced.orElse(now)));
    }
    for (Active old : List.copyOf(active.values())) {
      if (old.owner().equals(owner) && !keys.contains(old.alert().key())) {
        active.remove(old.alert().key());
        // A change is an event. The end of its alert does not mean that it was undone.
        if (old.alert().kind() != AlertKind.CHANGE) {
          LOG.info("Resolved: [{}] {}", old.alert().kind().label(), old.alert().detail());
          enqueue(old.alert(), /* firing= */ false);
        }
      }
    }
    save();
  }

  /** The guardian must hear at once that it can resume, or that there is a further mismatch. */
  private static boolean hasNewRemedy(Alert old, Alert alert) {
    return (alert.kind() == AlertKind.PAUSED || alert.kind() == AlertKind.MISMATCH)
        && !old.remedy().equals(alert.remedy());
  }

  /** A full queue drops its oldest warning, or else its oldest notification. */
  private void enqueue(Alert alert, boolean firing) {
    if (hasWebhook) {
      queue.add(new Notification(UUID.randomUUID().toString(), firing, clock.instant(), alert));
    }
    if (queue.size() > QUEUED_MAX) {
      queue.remove(first(/* isCritical= */ false).orElseThrow());
    }
  }

  /** Returns the notification to send next. Critical ones go before warnings. */
  synchronized Optional<Notification> next() {
    return first(/* isCritical= */ true);
  }

  private Optional<Notification> first(boolean isCritical) {
    return queue.stream()
        .filter(one -> one.alert().kind().isCritical() == isCritical)
        .findFirst()
        .or(() -> queue.stream().findFirst());
  }

  synchronized void onSent(Notification sent) {
    queue.remove(sent);
    save();
  }

  private void save() {
    Saved next = new Saved(List.copyOf(active.values()), List.copyOf(queue));
    published = next;
    store.write(FILE, next);
  }

  /** Returns the active alerts, most urgent first. Never blocks. */
  List<Alert> active() {
    return published.active().stream()
        .map(Active::alert)
        .sorted(Comparator.comparing(Alert::kind))
        .toList();
  }

  Optional<Alert> find(AlertKind kind, RsmId chain, String subject) {
    String key = new Alert(kind, chain.toString(), subject, "", "").key();
    return active().stream().filter(alert -> alert.key().equals(key)).findFirst();
  }

  int queued() {
    return published.queue().size();
  }
}
