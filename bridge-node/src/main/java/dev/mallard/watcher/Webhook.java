package dev.mallard.watcher;

import dev.mallard.watcher.webhook.AlertmanagerBody;
import dev.mallard.watcher.webhook.ChatText;
import dev.mallard.watcher.webhook.Page;
import dev.mallard.watcher.webhook.PagerDutyBody;
import dev.mallard.watcher.webhook.Receiver;
import dev.mallard.watcher.webhook.Retries;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts the queued notifications, and raises an alert while that fails. One thread uses it. */
final class Webhook {
  /** How often Alertmanager gets all active alerts, because it forgets them when it restarts. */
  static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

  /** How long Alertmanager keeps an alert, so that a watcher's restart does not resolve it. */
  private static final Duration LIFETIME = Duration.ofHours(1);

  /**
   * How long the test alert fires. By default Alertmanager can delay a new alert of an existing
   * group by five minutes, and this is twice that time.
   */
  private static final Duration TEST_LIFETIME = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);
  private static final String OWNER = "webhook";
  private static final String FILE = "webhook";

  private final WatchContext context;
  private final Alerts alerts;
  private final Receiver receiver;
  private final Saved saved;
  private final Retries<Alerts.Notification> retries = new Retries<>();
  private Optional<Instant> failingSince = Optional.empty();
  private Instant refreshedAt = Instant.EPOCH;

  /** The name by which paging services tell this watcher from others, also after a restart. */
  record Saved(String watcherName) {}

  /** The request's body in Mallard's own format. Chat services show its {@code text}. */
  record Body(
      String id,
      String status,
      Instant time,
      AlertKind kind,
      String severity,
      String chain,
      String key,
      String detail,
      String remedy,
      String text) {}

  /**
   * Restores the watcher's stored name, or else creates one from {@code bridge} and a random
   * suffix.
   */
  Webhook(WatchContext context, Receiver receiver, String bridge) throws IOException {
    this.context = context;
    this.alerts = context.alerts();
    this.receiver = receiver;
    this.saved =
        context
            .store()
            .read(FILE, Saved.class)
            .orElseGet(() -> new Saved(bridge + "-" + randomSuffix()));
  }

  private static String randomSuffix() {
    return Integer.toHexString(UUID.randomUUID().hashCode());
  }

  /**
   * Posts a critical test alert. No resolution follows, because that could cancel the notification
   * before it reaches a person.
   */
  static void sendTest(Receiver receiver, Instant now) throws IOException {
    Alert alert =
        new Alert(
            AlertKind.WEBHOOK,
            "",
            "test-" + randomSuffix(),
            "this is a test alert from `mallard watch --test-alert`",
            "tell the watcher's operator that it has reached you");
    post(
        receiver,
        "test",
        Alerts.Notification.of(alert, /* firing= */ true, now),
        now.plus(TEST_LIFETIME));
  }

  /** Sends notifications until the queue is empty, or one fails. */
  void send() {
    context.store().write(FILE, saved);
    Optional<IOException> ofQueue = sendQueue();
    Optional<IOException> ofRefresh = refresh();
    ofQueue.or(() -> ofRefresh).ifPresentOrElse(this::onFailure, this::onSuccess);
  }

  private Optional<IOException> sendQueue() {
    for (var next = retries.next(alerts.sendable());
        next.isPresent();
        next = retries.next(alerts.sendable())) {
      Alerts.Notification notification = next.get();
      try {
        post(receiver, saved.watcherName(), notification, context.now().plus(LIFETIME));
        alerts.remove(notification);
        retries.onAccepted(context.now());
      } catch (IOException failure) {
        if (retries.onFailed(notification, Receiver.isRefusal(failure), context.now())) {
          LOG.error(
              "Dropped a notification of {}, which the webhook keeps refusing: {}",
              notification.alert().key(),
              Receiver.describe(failure));
          alerts.remove(notification);
        }
        return Optional.of(failure);
      }
    }
    return Optional.empty();
  }

  /**
   * Sends all active alerts to Alertmanager again, when that is due. An empty list is sent too, so
   * that a broken Alertmanager is noticed before it is needed.
   */
  private Optional<IOException> refresh() {
    if (receiver.format() == Receiver.Format.ALERTMANAGER
        && context.hasPassed(REFRESH_INTERVAL, refreshedAt)) {
      Instant now = context.now();
      List<Page> pages =
          alerts.active().stream()
              .map(alert ->
                  page(saved.watcherName(), Alerts.Notification.of(alert, /* firing= */ true, now)))
              .toList();
      try {
        receiver.post(AlertmanagerBody.of(pages, now.plus(LIFETIME)));
        refreshedAt = now;
      } catch (IOException failure) {
        return Optional.of(failure);
      }
    }
    return Optional.empty();
  }

  private void onSuccess() {
    failingSince = Optional.empty();
    alerts.update(OWNER, List.of());
  }

  /**
   * Logs a failed post, and raises an alert on a client error or a lasting failure. That alert
   * omits the response's text, which may quote the content that the receiver refuses.
   */
  private void onFailure(IOException failure) {
    if (failingSince.isEmpty()) {
      LOG.warn(
          "The webhook {} failed, and will be retried: {}",
          receiver.name(),
          Receiver.describe(failure));
      failingSince = Optional.of(context.now());
    }
    if (Receiver.isClientError(failure)
        || context.hasPassed(context.settings().grace(), failingSince.orElseThrow())) {
      alerts.update(
          OWNER,
          List.of(
              Alert.general(
                  AlertKind.WEBHOOK,
                  "alerts do not reach the webhook "
                      + receiver.name()
                      + ": "
                      + failure.getMessage(),
                  "read the alerts in the log or at /v1/watch, and check --webhook and --webhook-format with --test-alert")));
    }
  }

  private static void post(
      Receiver receiver, String watcher, Alerts.Notification notification, Instant expiry)
      throws IOException {
    receiver.post(
        switch (receiver.format()) {
          case MALLARD -> WatchStore.JSON.writeValueAsBytes(body(notification));
          case ALERTMANAGER -> AlertmanagerBody.of(List.of(page(watcher, notification)), expiry);
          case PAGERDUTY ->
              PagerDutyBody.of(page(watcher, notification), receiver.routingKey().orElseThrow());
        });
  }

  private static Page page(String watcher, Alerts.Notification notification) {
    Alert alert = notification.alert();
    return new Page(
        watcher,
        alert.finding(),
        alert.chain(),
        alert.subject(),
        alert.revision(),
        notification.firing(),
        notification.time());
  }

  private static Body body(Alerts.Notification notification) {
    Alert alert = notification.alert();
    String level = Page.level(alert.finding().severity());
    String text =
        notification.firing()
            ? "Mallard " + level + ": " + alert.detail() + ". To do: " + alert.remedy()
            : "Mallard resolved: " + alert.detail();
    return new Body(
        notification.id(),
        notification.firing() ? "firing" : "resolved",
        notification.time(),
        alert.kind(),
        level,
        alert.chain(),
        alert.key(),
        alert.detail(),
        alert.remedy(),
        ChatText.escape(text));
  }
}
