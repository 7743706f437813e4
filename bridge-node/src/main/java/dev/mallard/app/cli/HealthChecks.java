package dev.mallard.app.cli;

import dev.mallard.config.ApiToken;
import dev.mallard.config.NodeConfig;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks the node itself if it runs: it hears from its peers what no file and no chain tells here,
 * whether {@code remote.inbox} is right above all.
 */
final class HealthChecks {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int ANSWER_BYTES_MAX = 4 << 20;
  private static final String PART = "node";

  private final NodeConfig.Api api;

  HealthChecks(NodeConfig.Api api) {
    this.api = api;
  }

  List<CheckRow> run() throws InterruptedException {
    try (HttpClient http = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
      HttpResponse<byte[]> answer =
          http.send(
              request(),
              HttpResponse.BodyHandlers.limiting(
                  HttpResponse.BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX));
      return rows(new JsonObject(new String(answer.body(), StandardCharsets.UTF_8)));
    } catch (IOException | DecodeException | ClassCastException notRunning) {
      return List.of(
          CheckRow.ok(
              PART,
              "does not run here yet. Once it does, check again: it hears from its peers whether"
                  + " remote.inbox is right"));
    }
  }

  private HttpRequest request() throws IOException {
    String host = api.isLoopback() ? api.host() : "127.0.0.1";
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://"
                        + (host.contains(":") ? "[" + host + "]" : host)
                        + ":"
                        + api.port()
                        + "/v1/status"))
            .timeout(TIMEOUT);
    if (api.tokenFile().isPresent()) {
      request.header("Authorization", "Bearer " + ApiToken.read(api.tokenFile().get()).text());
    }
    return request.build();
  }

  private static List<CheckRow> rows(JsonObject status) {
    List<CheckRow> rows = new ArrayList<>();
    JsonArray health = status.getJsonArray("health", new JsonArray());
    for (int i = 0; i < health.size(); i++) {
      JsonObject row = health.getJsonObject(i);
      if (!row.getBoolean("ok", true)) {
        rows.add(
            CheckRow.fail(
                PART + ", " + row.getString("component", ""),
                row.getString("detail", ""),
                row.getString("remedy", "")));
      }
    }
    return rows.isEmpty() ? List.of(CheckRow.ok(PART, "runs, and is well")) : rows;
  }
}
