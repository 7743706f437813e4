package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.store.index.MessageStage;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the handling of cross-origin requests, with the headers that browsers send. */
@Tag("G-4")
final class CrossOriginTest {
  private static final String APP = "https://app.example.org";
  private static final String EVIL = "Origin: https://evil.example\r\n";
  private static final String PREFLIGHT = "Access-Control-Request-Method: GET\r\n";

  @TempDir private Path folder = Path.of("");

  private static RestFixture start(String... origins) throws IOException {
    return start(Optional.empty(), false, origins);
  }

  private static RestFixture start(Optional<Path> token, boolean isPublic, String... origins)
      throws IOException {
    return new RestFixture(
        ApiLimits.defaults(),
        new NodeConfig.Api("127.0.0.1", 0, token, isPublic, List.of(origins), List.of()));
  }

  private static String sendRequest(RestFixture rest, String method, String path, String headers)
      throws IOException {
    return rest.raw(method + " " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        EVIL,
        "Origin: null\r\n",
        "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: no-cors\r\nSec-Fetch-Dest: image\r\n",
        "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\nSec-Fetch-Dest: iframe\r\n",
        "Sec-Fetch-Site: same-site\r\nSec-Fetch-Mode: cors\r\nOrigin: http://localhost:1\r\n"
      })
  void aCrossOriginRequestIsRefusedWithoutCorsHeaders(String headers) throws Exception {
    try (RestFixture rest = start(APP)) {
      for (String path : List.of("/v1/messages", "/v1/events", "/health/live", "/")) {
        String response = sendRequest(rest, "GET", path, headers);
        assertTrue(response.startsWith("HTTP/1.1 403"), response);
        assertFalse(response.contains("Access-Control"), response);
        assertTrue(response.contains("api.allowed-origins"), response);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sec-Fetch-Site: same-origin\r\nSec-Fetch-Mode: cors\r\n",
        "Sec-Fetch-Site: none\r\nSec-Fetch-Mode: navigate\r\nSec-Fetch-Dest: document\r\n",
        "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\nSec-Fetch-Dest: document\r\n",
        "Origin: http://localhost\r\n",
        ""
      })
  void sameOriginRequestsLinksAndNonBrowserClientsAreServed(String headers) throws Exception {
    try (RestFixture rest = start()) {
      assertTrue(sendRequest(rest, "GET", "/", headers).startsWith("HTTP/1.1 200"));
    }
  }

  @Test
  void anAllowedOriginMayReadResponsesAndErrors() throws Exception {
    try (RestFixture rest = start(APP)) {
      String origin = "Sec-Fetch-Site: cross-site\r\nOrigin: " + APP + "\r\n";
      for (String path : List.of("/v1/messages", "/v1/messages/1-2-99")) {
        String response = sendRequest(rest, "GET", path, origin);
        assertTrue(response.contains("\r\nAccess-Control-Allow-Origin: " + APP + "\r\n"), response);
        assertTrue(response.contains("\r\nVary: Origin\r\n"), response);
      }
    }
  }

  @Test
  void theWildcardAllowsEveryOrigin() throws Exception {
    try (RestFixture rest = start("*")) {
      String response = sendRequest(rest, "GET", "/v1/messages", EVIL);
      assertTrue(response.startsWith("HTTP/1.1 200"), response);
      assertTrue(response.contains("\r\nAccess-Control-Allow-Origin: *\r\n"), response);
    }
  }

  /**
   * A browser sends the CORS preflight without the API token. The server must therefore respond to
   * unauthenticated preflights, and must not reveal to them which paths exist.
   */
  @Test
  void aPreflightNeedsNoTokenAndRevealsNoPaths() throws Exception {
    Path token = Files.writeString(folder.resolve("token"), "0123456789abcdef0123456789abcdef");
    try (RestFixture rest = start(Optional.of(token), false, APP)) {
      String preflightHeaders = "Origin: " + APP + "\r\n" + PREFLIGHT;
      String known = sendRequest(rest, "OPTIONS", "/v1/status", preflightHeaders);
      assertTrue(known.startsWith("HTTP/1.1 204"), known);
      assertTrue(known.contains("Access-Control-Allow-Headers: Authorization"), known);
      assertEquals(known, sendRequest(rest, "OPTIONS", "/nonsense", preflightHeaders));
      String refused = sendRequest(rest, "GET", "/v1/status", "Origin: " + APP + "\r\n");
      assertTrue(refused.startsWith("HTTP/1.1 401"), refused);
      assertTrue(
          refused.contains("Access-Control-Allow-Origin: " + APP),
          "an allowed origin can read the error");
      assertTrue(
          sendRequest(rest, "OPTIONS", "/v1/status", EVIL + PREFLIGHT).startsWith("HTTP/1.1 403"));
    }
  }

  @Test
  void aPublicNodeOpensExactlyTheOperationsThatItsDocumentTagsForUsers() throws Exception {
    Path token = Files.writeString(folder.resolve("token"), "0123456789abcdef0123456789abcdef");
    Pattern operation = Pattern.compile("(?ms)^  (/v1/\\S+):$.*?^      tags: \\[(\\w+)]");
    try (RestFixture rest = start(Optional.of(token), true)) {
      List<MatchResult> operations =
          operation.matcher(rest.get("/openapi.yaml").body()).results().toList();
      assertFalse(operations.isEmpty());
      for (MatchResult one : operations) {
        // The unknown parameter keeps an event stream from opening.
        String path = one.group(1).replace("{id}", "1-2-3") + "?unknown=1";
        boolean isForUsers = List.of("messages", "bridge").contains(one.group(2));
        assertEquals(isForUsers, rest.get(path).statusCode() != 401, path);
      }
    }
  }

  @Test
  void aPublicNodeServesTheWebUiAndMessagesButNotItsStatus() throws Exception {
    Path token = Files.writeString(folder.resolve("token"), "0123456789abcdef0123456789abcdef");
    try (RestFixture rest = start(Optional.of(token), true)) {
      for (String path :
          List.of(
              "/",
              "/assets/app.js",
              "/v1/messages",
              "/v1/escrow",
              "/v1/bundles?stream=1-2&from=3",
              "/openapi.yaml")) {
        assertEquals(200, rest.get(path).statusCode(), path);
      }
      assertEquals(404, rest.get("/v1/messages/1-2-3").statusCode());
      String governance = rest.get("/v1/governance").body();
      assertTrue(governance.contains("\"dueAt\":\"2027-01-15T08:00:00Z\""), governance);
      assertFalse(governance.contains("secret.example"), governance);
      rest.view().index().add(FakeNodeView.OUT, 1, MessageStage.CROSSED, Optional.empty());
      assertEquals(
          "bundle 10 is waiting for acks from 2/0",
          rest.json("/v1/messages/1-2-1").getString("waitsOn"));
      assertEquals(
          JsonObject.of("kind", "acks", "bundle", 10, "replicas", "2/0"),
          rest.json("/v1/messages/1-2-1").getJsonObject("wait"));
      for (String path : List.of("/v1/status", "/v1/peers", "/v1/streams", "/metrics", "/x")) {
        assertEquals(401, rest.get(path).statusCode(), path);
      }
    }
  }
}
