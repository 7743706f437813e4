package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.ApiToken;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.watcher.webhook.Receiver;
import dev.mallard.watcher.webhook.Retries;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Tests the webhook's failures, and PagerDuty's format, against a server that echoes each request.
 */
final class WebhookTest extends WatchTestBase {
  private static final String KEY = "0123456789abcdef".repeat(2);
  private static final Alert FORGERY = Alert.general(AlertKind.FORGERY, "forged", "act");

  private final List<JsonNode> accepted = new CopyOnWriteArrayList<>();
  private volatile ToIntFunction<String> status = _ -> 202;
  @AutoClose private StubHttpServer server;

  @BeforeEach
  void serve() throws IOException {
    server =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                int code = status.applyAsInt(new String(body, StandardCharsets.UTF_8));
                if (code == 202) {
                  accepted.add(WatchStore.JSON.readTree(body));
                }
                exchange.sendResponseHeaders(code, body.length);
                exchange.getResponseBody().write(body);
              }
            });
  }

  @Test
  void aRefusalMakesTheWatcherUnreadyUntilItsNotificationsArrive() throws IOException {
    status = _ -> 400;
    Webhook webhook = start(Receiver.Format.PAGERDUTY);
    alerts.update("test", List.of(Alert.general(AlertKind.NOTICE, "a pause", "look")));
    assertTrue(isReady());
    webhook.send();
    assertFalse(isReady());
    now = now.plus(Duration.ofMinutes(30));
    sendRepeatedly(webhook);
    String stored = Files.readString(store.path("alerts"));
    assertFalse(stored.contains(KEY) || stored.contains("secret"), stored);

    webhook = start(Receiver.Format.PAGERDUTY);
    assertFalse(isReady());
    status = _ -> 202;
    sendRepeatedly(webhook);
    assertTrue(isReady());
    assertTrue(fields("/payload/class").contains("notice"));
  }

  @Test
  void anOutageAlertsAfterTheGracePeriodUntilTheWebhookIsRemoved() throws IOException {
    status = _ -> 503;
    Webhook webhook = start(Receiver.Format.ALERTMANAGER);
    webhook.send();
    assertAlerts();
    now = now.plus(Duration.ofMinutes(2));
    webhook.send();
    assertAlerts(AlertKind.WEBHOOK);

    alerts = new Alerts(store, clock, /* hasWebhook= */ false);
    alerts.update("test", List.of());
    assertAlerts();
  }

  @Test
  void aRefusedNotificationBlocksNoOtherAlertAndIsFinallyDropped() throws IOException {
    status = body -> body.contains("forged") && body.contains("firing") ? 400 : 202;
    Webhook webhook = start(Receiver.Format.MALLARD);
    alerts.update("test", List.of(FORGERY));
    alerts.update("test", List.of(Alert.general(AlertKind.NOTICE, "a pause", "look")));
    sendRepeatedly(webhook);
    assertEquals(List.of("webhook", "notice"), fields("/kind"));

    now = now.plus(Retries.REFUSED_MAX);
    sendRepeatedly(webhook);
    assertEquals(List.of("webhook", "notice", "forgery", "webhook"), fields("/kind"));
    assertAlerts(AlertKind.NOTICE);
  }

  @Test
  void aChangedAlertOpensANewIncidentAndBothAreResolvedAfterARestart() throws IOException {
    Webhook webhook = start(Receiver.Format.PAGERDUTY);
    alerts.update("test", List.of(AuditWatch.mismatch(List.of("one"))));
    webhook.send();
    webhook = start(Receiver.Format.PAGERDUTY);
    alerts.update("test", List.of(AuditWatch.mismatch(List.of("one", "two"))));
    alerts.update("test", List.of());
    webhook.send();

    assertEquals(List.of("trigger", "trigger", "resolve", "resolve"), fields("/event_action"));
    List<String> keys = fields("/dedup_key");
    assertNotEquals(keys.get(0), keys.get(1));
    assertEquals(keys.subList(0, 2), keys.subList(2, 4));
  }

  @Test
  void aLongAlertFitsPagerDutysLimits() throws IOException {
    Webhook webhook = start(Receiver.Format.PAGERDUTY);
    String duck = Character.toString(0x1F986);
    alerts.update(
        "test",
        List.of(new Alert(AlertKind.FORGERY, "1", "s".repeat(300), duck.repeat(900), "act")));
    webhook.send();

    assertEquals(List.of(KEY), fields("/routing_key"));
    assertEquals(List.of("Mallard forgery: " + duck.repeat(251)), fields("/payload/summary"));
    assertEquals(List.of("critical"), fields("/payload/severity"));
    assertEquals(List.of(duck.repeat(900)), fields("/payload/custom_details/detail"));
    assertTrue(fields("/payload/source").getFirst().startsWith("1-2-"));
    assertTrue(fields("/dedup_key").getFirst().length() <= 255);
  }

  private Webhook start(Receiver.Format format) throws IOException {
    alerts = new Alerts(store, clock, Optional.of(format));
    ApiToken key = ApiToken.read(Files.writeString(folder.resolve("key"), KEY));
    return new Webhook(
        context(Runnable::run),
        new Receiver(URI.create(server.url() + "/secret"), format, Optional.of(key)),
        "1-2");
  }

  private static void sendRepeatedly(Webhook webhook) {
    for (int i = 0; i < 5; i++) {
      webhook.send();
    }
  }

  private boolean isReady() {
    return routes().status().ready();
  }

  private List<String> fields(String pointer) {
    return accepted.stream().map(body -> body.at(pointer).asString("")).toList();
  }
}
