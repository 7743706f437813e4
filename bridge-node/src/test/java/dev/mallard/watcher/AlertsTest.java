package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.watcher.webhook.Receiver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests how the watcher stores alerts, and sends them to the webhook. */
final class AlertsTest extends WatchTestBase {
  private static final Alert FORGERY =
      Alert.general(AlertKind.FORGERY, "<!channel>\u001b[2J", "act");

  @Test
  void aNotificationSurvivesFailuresAndRestartsAndIsRepeatedHourly() throws IOException {
    List<JsonNode> received = new CopyOnWriteArrayList<>();
    AtomicInteger status = new AtomicInteger(500);
    try (StubHttpServer server =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                received.add(WatchStore.JSON.readTree(exchange.getRequestBody().readAllBytes()));
                exchange.sendResponseHeaders(status.get(), -1);
              }
            })) {
      alerts.update("test", List.of(FORGERY));
      Receiver receiver =
          new Receiver(URI.create(server.url()), Receiver.Format.MALLARD, Optional.empty());
      new Webhook(context(Runnable::run), receiver, "1-2").send();
      reopen();
      alerts.update("test", List.of(FORGERY));
      now = now.plus(Alerts.REPEAT_INTERVAL);
      alerts.update("test", List.of(FORGERY));
      alerts.update("test", List.of());
      status.set(204);
      new Webhook(context(Runnable::run), receiver, "1-2").send();
    }
    assertEquals(
        List.of("firing", "firing", "firing", "resolved"),
        received.stream().map(body -> body.path("status").asString()).toList());
    assertEquals(received.get(0), received.get(1));
    assertEquals(0, alerts.queued());
    String text = received.getFirst().path("text").asString();
    assertTrue(text.contains("&lt;!channel&gt;") && !text.contains("\u001b"), text);
  }

  @Test
  void anAlertIsStoredAsReleased() {
    String stored =
        """
        {"kind":"not_paused","chain":"2","subject":"s","detail":"d","remedy":"r"}\
        """;
    Alert alert = WatchStore.JSON.readValue(stored, Alert.class);
    assertEquals(AlertKind.NOT_PAUSED.error("d", "r"), alert.finding());
    assertEquals(stored, WatchStore.JSON.writeValueAsString(alert));
  }

  @Test
  void aFurtherMismatchIsAnnouncedButAChangedAmountIsNot() {
    alerts.update("test", List.of(AuditWatch.mismatch(List.of("1 is missing"))));
    alerts.update("test", List.of(AuditWatch.mismatch(List.of("2 are missing"))));
    assertEquals(1, alerts.queued());
    alerts.update("test", List.of(AuditWatch.mismatch(List.of("2 are missing", "a false set"))));
    assertEquals(2, alerts.queued());
  }

  @Test
  void warningsCannotDisplaceOrDelayACriticalAlert() {
    List<Alert> flood =
        IntStream.range(0, Alerts.QUEUED_MAX)
            .mapToObj(i -> new Alert(AlertKind.NOTICE, "1", "n" + i, "", ""))
            .toList();
    alerts.update("audit", flood);
    alerts.update("test", List.of(FORGERY));
    assertEquals(FORGERY, alerts.sendable().getFirst().alert());
    alerts.update("audit", List.of());
    assertEquals(Alerts.QUEUED_MAX, alerts.queued());
    assertEquals(FORGERY, alerts.sendable().getFirst().alert());
  }

  @Test
  void aDetailThatIsCutInsideACharacterIsStored() {
    String detail = "x" + Character.toString(0x1F986).repeat(1_500);
    alerts.update("test", List.of(Alert.general(AlertKind.NOTICE, detail, "look")));
    assertEquals(Optional.empty(), store.alert());
  }

  @Test
  void aDamagedOrForeignFolderIsRefusedAndKept() throws IOException {
    for (String damaged : List.of("{\"active\": [", "{}", "")) {
      Files.writeString(store.path("alerts"), damaged);
      assertTrue(assertThrows(IOException.class, this::reopen).getMessage().contains("is damaged"));
      assertEquals(damaged, Files.readString(store.path("alerts")));
    }
    store.close();
    assertTrue(
        assertThrows(IOException.class, () -> WatchStore.open(folder, Set.of("1", "3")))
            .getMessage()
            .contains("another bridge"));
  }
}
