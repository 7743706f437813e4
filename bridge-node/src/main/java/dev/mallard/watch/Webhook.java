package dev.mallard.watch;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts each queued notification as JSON, until the receiver has accepted it. */
final class Webhook {
  private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  private final HttpEndpoint receiver;
  private final Alerts alerts;
  private boolean isFailing;

  /** The request's body. Chat services show its {@code text}. */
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

  Webhook(URI url, Alerts alerts) {
    this.receiver = new HttpEndpoint(url, TIMEOUT, RESPONSE_BYTES_MAX).throttled(TIMEOUT);
    this.alerts = alerts;
  }

  /** Sends notifications until the queue is empty, or one fails. */
  void send() {
    try {
      for (var next = alerts.next(); next.isPresent(); next = alerts.next()) {
        post(body(next.get()));
        alerts.onSent(next.get());
        isFailing = false;
      }
    } catch (IOException failure) {
      if (!isFailing) {
        LOG.warn(
            "The webhook {} failed, and will be retried: {}",
            receiver.name(),
            failure.getMessage());
      }
      isFailing = true;
    }
  }

  private void post(Body body) throws IOException {
    try {
      receiver.post(WatchStore.JSON.writeValueAsBytes(body));
    } catch (HttpStatusException other) {
      if (other.status() / 100 != 2) {
        throw other;
      }
    }
  }

  private static Body body(Alerts.Notification notification) {
    Alert alert = notification.alert();
    String text =
        notification.firing()
            ? "Mallard "
                + alert.kind().severity()
                + ": "
                + alert.detail()
                + ". To do: "
                + alert.remedy()
            : "Mallard resolved: " + alert.detail();
    // A token's symbol or a proposal's text must not become a link or a mention in a chat.
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    return new Body(
        notification.id(),
        notification.firing() ? "firing" : "resolved",
        notification.time(),
        alert.kind(),
        alert.kind().severity(),
        alert.chain(),
        alert.key(),
        alert.detail(),
        alert.remedy(),
        escaped);
  }
}
