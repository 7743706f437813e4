package dev.mallard.chain.evm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A minimal JSON-RPC client with which tests query and control a chain directly, without the
 * connector.
 */
final class RawRpc implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final JsonMapper json = JsonMapper.builder().build();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI url;

  RawRpc(URI url) {
    this.url = url;
  }

  JsonNode call(String method, Object... params) {
    try {
      String body =
          json.writeValueAsString(
              Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", Arrays.asList(params)));
      HttpRequest request =
          HttpRequest.newBuilder(url)
              .timeout(TIMEOUT)
              .header("content-type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      String response = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
      JsonNode root = json.readTree(response);
      if (root.has("error")) {
        throw new IllegalStateException(method + ": " + response);
      }
      return root.get("result");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
