package dev.mallard.watcher;

import dev.mallard.stake.RsmId;
import dev.mallard.watcher.webhook.Receiver;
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
  private final Optional<Receiver.Format> webhook;
  private final Map<String, Active> active = new LinkedHashMap<>();
  private final List<Notification> queue = new ArrayList<>();

  /**
   * A copy of the alerts and their queue for the REST thread, which must not wait for a write to
   * the disk.
   */
  private volatile Saved published;

  /** An alert of one part of the watcher, and when it was last announced. */
  record Active(String owner, Alert alert, Instant announcedAt) {}

  /** The start, repetition or end of an alert. Its id stays the same if it is sent again. */
  record Notification(String id, boolean firing, Instant time, Alert alert) {
    static Notification of(Alert alert, boolean firing, Instant time) {
      return new Notification(UUID.randomUUID().toString(), firing, time, alert);
    }
  }

  record Saved(List<Active> active, List<Notification> queue) {}

  Alerts(WatchStore store, InstantSource clock, boolean hasWebhook) throws IOException {
    this(store, clock, hasWebhook ? Optional.of(Receiver.Format.MALLARD) : Optional.empty());
  }

  Alerts(WatchStore store, InstantSource clock, Optional<Receiver.Format> webhook)
      throws IOException {
    this.store = store;
    this.clock = clock;
    this.webhook = webhook;
    this.published = store.read(FILE, Saved.class).orElse(new Saved(List.of(), List.of()));
    for (Active stored : published.active()) {
      active.put(stored.alert().key(), stored);
      LOG.warn("Before this start: [{}] {}", stored.alert().kind().id(), stored.alert().detail());
    }
    if (webhook.isPresent()) {
      queue.addAll(published.queue());
    } else {
      active.values().removeIf(stored -> stored.alert().kind() == AlertKind.WEBHOOK);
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
              .filter(old -> old.alert().revision().equals(alert.revision()))
              .map(Active::announcedAt)
              .filter(time -> !alert.isCritical() || now.isBefore(time.plus(REPEAT_INTERVAL)));
      if (announced.isEmpty()) {
        LOG.atLevel(alert.isCritical() ? Level.ERROR : Level.WARN)
            .log("[{}] {}. To do: {}", alert.kind().id(), alert.detail(), alert.remedy());
        enqueue(alert, /* firing= */ true);
      }
      Active previous = active.put(alert.key(), new Active(owner, alert, announced.orElse(now)));
      if (previous != null && isReplaced(previous.alert(), alert)) {
        enqueue(previous.alert(), /* firing= */ false);
      }
    }
    for (Active old : List.copyOf(active.values())) {
      if (old.owner().equals(owner) && !keys.contains(old.alert().key())) {
        active.remove(old.alert().key());
        // A CHANGE alert reports a past event, and ends without the change being undone. It is
        // therefore never announced as resolved.
        if (old.alert().kind() != AlertKind.CHANGE) {
          LOG.info("Resolved: [{}] {}", old.alert().kind().id(), old.alert().detail());
          enqueue(old.alert(), /* firing= */ false);
        }
      }
    }
    save();
  }

  /**
   * Returns whether the old alert must be resolved because its {@link Alert#revision} has changed.
   * PagerDuty and Alertmanager treat each revision as a separate alert.
   */
  private boolean isReplaced(Alert old, Alert alert) {
    return !old.revision().equals(alert.revision())
        && webhook.filter(format -> format != Receiver.Format.MALLARD).isPresent();
  }

  /** A full queue drops its oldest warning, or else its oldest notification. */
  private void enqueue(Alert alert, boolean firing) {
    if (webhook.isPresent()) {
      queue.add(Notification.of(alert, firing, clock.instant()));
    }
    if (queue.size() > QUEUED_MAX) {
      queue.remove(
          queue.stream()
              .filter(one -> !one.alert().isCritical())
              .findFirst()
              .orElseGet(queue::getFirst));
    }
  }

  /** Returns the oldest notification of each alert, with critical ones before warnings. */
  synchronized List<Notification> sendable() {
    Map<String, Notification> oldest = new LinkedHashMap<>();
    queue.forEach(one -> oldest.putIfAbsent(one.alert().key(), one));
    return oldest.values().stream()
        .sorted(Comparator.comparing(one -> !one.alert().isCritical()))
        .toList();
  }

  synchronized void remove(Notification finished) {
    queue.remove(finished);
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
