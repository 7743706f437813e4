package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.NodeConfig;
import dev.mallard.config.TrustedProxies;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.EventLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Tests a public node behind a reverse proxy, set up as docs/operate/PROXY.md describes. */
@Tag("G-4")
final class ProxyTest {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final String FORWARDED = "X-Forwarded-For";

  @TempDir private Path folder = Path.of("");

  @SuppressWarnings("NullAway.Init")
  private RestFixture rest;

  @BeforeEach
  void start() throws IOException {
    start(TrustedProxies.LOOPBACK);
  }

  private void start(TrustedProxies proxies) throws IOException {
    Path token = Files.writeString(folder.resolve("token"), TOKEN);
    rest =
        new RestFixture(
            new ApiLimits(1 << 20, 30, 2_048, 8_192, 1, 20, 16, 4, 2, EventLimits.defaults()),
            new NodeConfig.Api("127.0.0.1", 0, Optional.of(token), true, List.of(), List.of())
                .withTrustedProxies(proxies));
  }

  @AfterEach
  void stop() throws IOException {
    rest.close();
  }

  /** Sends requests until the server responds with status 429. */
  private void flood(String... headers) throws Exception {
    int status = 200;
    for (int i = 0; i < 1_000 && status != 429; i++) {
      status = rest.get("/v1/messages", headers).statusCode();
    }
    assertEquals(429, status);
  }

  /**
   * Asserts that the client is rate-limited within ten requests. Its exhausted token bucket may
   * have regained a token or two, but a fresh bucket would allow 20 requests.
   */
  private void assertLimited(String path, String... headers) throws Exception {
    int status = 0;
    for (int i = 0; i < 10 && status != 429; i++) {
      status = rest.get(path, headers).statusCode();
    }
    assertEquals(429, status);
  }

  @Test
  void eachForwardedClientHasItsOwnRateLimit() throws Exception {
    flood(FORWARDED, "203.0.113.1");
    assertEquals(200, rest.get("/v1/messages", FORWARDED, "203.0.113.2").statusCode());
    // Addresses that the client added to the header are ignored.
    assertLimited("/v1/messages", FORWARDED, "203.0.113.3, 203.0.113.1");
  }

  /**
   * Requests with the API token have their own rate limit, even if the proxy does not forward
   * client addresses.
   */
  @Test
  void anonymousRequestsDoNotUseUpTheOperatorsRateLimit() throws Exception {
    flood();
    assertLimited("/metrics");
    // Send several requests. A single one could succeed merely because the anonymous clients'
    // bucket has regained a token, but five cannot.
    for (int i = 0; i < 5; i++) {
      assertEquals(200, rest.get("/metrics", "Authorization", "Bearer " + TOKEN).statusCode());
    }
    assertLimited("/metrics", "Authorization", "Bearer x" + TOKEN);
  }

  @Test
  void anUntrustedPeerChoosesNeitherItsAddressNorItsHost() throws Exception {
    rest.close();
    start(TrustedProxies.parse(List.of("192.0.2.1")).orElseThrow());
    assertEquals(403, statusFrom("https://bridge.example", "bridge.example"));
    int status = 200;
    for (int i = 0; i < 256 && status == 200; i++) {
      status = rest.get("/v1/messages", FORWARDED, "203.0.113." + i).statusCode();
    }
    assertEquals(429, status);
  }

  @Test
  void withoutFetchMetadataTheOriginMustMatchTheForwardedHost() throws Exception {
    assertEquals(200, statusFrom("https://bridge.example:8443", "bridge.example:8443"));
    assertEquals(200, statusFrom("https://bridge.example", "bridge.example, inner.example"));
    assertEquals(403, statusFrom("https://bridge.example:8443", "bridge.example"));
    assertEquals(403, statusFrom("https://other.example", "bridge.example"));
    assertEquals(403, statusFrom("http://127.0.0.1:" + rest.port(), "bridge.example"));
  }

  private int statusFrom(String origin, String host) throws Exception {
    return rest.get("/v1/messages", "Origin", origin, "X-Forwarded-Host", host).statusCode();
  }

  @Test
  void forwardedHeadersReplaceNeitherTheTokenNorTheHost() throws Exception {
    assertEquals(401, rest.get("/metrics", FORWARDED, "127.0.0.1").statusCode());
    String response =
        rest.raw("GET / HTTP/1.1\r\nHost: other.example\r\nX-Forwarded-Host: localhost\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 421"), response);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "none"})
  void withoutATokenAProxysClientsGetOnlyTheUserRoutes(String trusted) throws Exception {
    rest.close();
    rest =
        new RestFixture(
            ApiLimits.defaults(),
            new NodeConfig.Api("127.0.0.1", 0, Optional.empty())
                .withTrustedProxies(TrustedProxies.parse(List.of(trusted)).orElseThrow()));
    for (String header :
        List.of(
            FORWARDED, "x-forwarded-host", "X-Forwarded-Proto", "Forwarded", "Via", "X-Real-IP")) {
      for (String path : List.of("/v1/status", "/v1/peers", "/metrics")) {
        assertEquals(401, rest.get(path, header, "127.0.0.1").statusCode(), header + path);
      }
      assertEquals(200, rest.get("/v1/messages", header, "127.0.0.1").statusCode(), header);
    }
    // This is what nginx sends if it is given nothing but proxy_pass.
    String response = rest.raw("GET /v1/peers HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.0 401"), response);
    assertEquals(200, rest.get("/v1/peers").statusCode());
  }

  @Test
  void theOpenApiServerIsRelative() throws Exception {
    Map<String, Object> document = new Yaml().load(rest.get("/openapi.yaml").body());
    assertEquals(List.of(Map.of("url", ".")), document.get("servers"));
  }
}
