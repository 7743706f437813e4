package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.fixture.InstalledPrograms;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.fixture.TestPorts;
import dev.mallard.fixture.Waiter;
import dev.mallard.watcher.webhook.Receiver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Sends alerts through a real Alertmanager to its receiver. */
@Tag("system")
final class AlertmanagerTest extends WatchTestBase {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final List<JsonNode> paged = new CopyOnWriteArrayList<>();
  private final URI url = URI.create("http://127.0.0.1:" + TestPorts.free());
  private final HttpEndpoint api = new HttpEndpoint(url, TIMEOUT, 1 << 20);
  @AutoClose private StubHttpServer pager;
  private Process alertmanager;

  @BeforeEach
  void start() throws IOException {
    now = Instant.now().minus(Webhook.REFRESH_INTERVAL);
    pager =
        StubHttpServer.responding(body -> {
          WatchStore.JSON.readTree(body).path("alerts").forEach(paged::add);
          return "{}";
        });
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        """
        route: {receiver: pager, group_by: [watcher, kind], group_wait: 0s, group_interval: 200ms}
        receivers: [{name: pager, webhook_configs: [{url: "PAGER"}]}]
        """
            .replace("PAGER", pager.url()));
    launch();
  }

  private void launch() throws IOException {
    alertmanager =
        new ProcessBuilder(
                InstalledPrograms.find("prometheus-alertmanager").toString(),
                "--config.file=" + folder.resolve("alertmanager.yml"),
                "--storage.path=" + folder.resolve("alertmanager"),
                "--web.listen-address=" + url.getAuthority(),
                "--cluster.listen-address=")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    Waiter.waitForProcess(
        "Alertmanager", TIMEOUT, () -> !alertmanager.isAlive() || active().isEmpty());
    assertTrue(alertmanager.isAlive(), Files.readString(folder.resolve("log")));
  }

  @AfterEach
  void stop() throws InterruptedException {
    alertmanager.destroyForcibly().waitFor();
  }

  @Test
  void anAlertItsChangeAndItsEndReachTheReceiverDespiteARestart() throws Exception {
    Webhook webhook = webhook(url, Receiver.Format.ALERTMANAGER);
    alerts.update("test", List.of(AuditWatch.mismatch(List.of("<one>"))));
    webhook.send();
    awaitPage("firing", "&lt;one&gt;");

    alerts.update("test", List.of(AuditWatch.mismatch(List.of("one", "two"))));
    webhook.send();
    awaitPage("firing", "one; two");
    assertEquals(1, active().size());

    stop();
    paged.clear();
    launch();
    now = now.plus(Webhook.REFRESH_INTERVAL);
    webhook.send();
    awaitPage("firing", "one; two");

    now = Instant.now().plusSeconds(30); // The watcher's clock may be ahead.
    alerts.update("test", List.of());
    webhook.send();
    assertEquals(0, active().size());
    awaitPage("resolved", "one; two");
  }

  @Test
  void aWrongFormatAlertsAndTheRightOneDeliversTheTestAlert() throws IOException {
    URI full = url.resolve("/api/v2/alerts");
    webhook(full, Receiver.Format.ALERTMANAGER).send();
    assertAlerts();
    Webhook wrong = webhook(full, Receiver.Format.MALLARD);
    alerts.update("test", List.of(Alert.general(AlertKind.NOTICE, "a pause", "look")));
    wrong.send();
    assertAlerts(AlertKind.WEBHOOK, AlertKind.NOTICE);

    webhook(full, Receiver.Format.ALERTMANAGER).send();
    assertAlerts(AlertKind.NOTICE);
    awaitPage("firing", "a pause");
    WatchService.sendTestAlert(new Receiver(url, Receiver.Format.ALERTMANAGER, Optional.empty()));
    awaitPage("firing", "test alert");
  }

  private Webhook webhook(URI to, Receiver.Format format) throws IOException {
    alerts = new Alerts(store, clock, Optional.of(format));
    return new Webhook(context(Runnable::run), new Receiver(to, format, Optional.empty()), "1-2");
  }

  private JsonNode active() throws IOException {
    return WatchStore.JSON.readTree(api.getOrThrow("/api/v2/alerts"));
  }

  private void awaitPage(String status, String text) {
    Waiter.waitFor(
        () -> status + " " + text + " in " + paged,
        () ->
            paged.stream()
                .anyMatch(alert ->
                    alert.path("status").asString().equals(status)
                        && alert.at("/annotations/summary").asString().contains(text)));
  }
}
