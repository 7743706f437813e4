package dev.mallard.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.mallard.api.http.ApiLimits;
import dev.mallard.api.http.Client;
import dev.mallard.api.http.EventLimits;
import dev.mallard.config.NodeConfig;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a public node behind a reverse proxy, set up as docs/operate/SETUP.md describes. */
@Tag("G-4")
final class ProxyTest {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final String FORWARDED = "X-Forwarded-For";

  @TempDir private Path folder = Path.of("");

  @SuppressWarnings("NullAway.Init")
  private RestFixture rest;

  @BeforeEach
  void start() throws IOException {
    Path token = Files.writeString(folder.resolve("token"), TOKEN);
    rest =
        new RestFixture(
            new ApiLimits(1 << 20, 30, 2_048, 8_192, 1, 20, 16, 4, 2, EventLimits.defaults()),
            new NodeConfig.Api("127.0.0.1", 0, Optional.of(token), true, List.of(), List.of()));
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

  @Test
  void eachForwardedClientHasItsOwnRateLimit() throws Exception {
    flood(FORWARDED, "203.0.113.1");
    assertEquals(200, rest.get("/v1/messages", FORWARDED, "203.0.113.2").statusCode());
    assertEquals(
        429,
        rest.get("/v1/messages", FORWARDED, "203.0.113.3, 203.0.113.1").statusCode(),
        "addresses that the client added to the header are ignored");
  }

  /**
   * Requests with the API token have their own rate limit, even if the proxy does not forward
   * client addresses.
   */
  @Test
  void anonymousRequestsDoNotUseUpTheOperatorsRateLimit() throws Exception {
    flood();
    assertEquals(429, rest.get("/metrics").statusCode());
    assertEquals(200, rest.get("/metrics", "Authorization", "Bearer " + TOKEN).statusCode());
    assertEquals(429, rest.get("/metrics", "Authorization", "Bearer x" + TOKEN).statusCode());
  }

  @Test
  void onlyALoopbackProxyIsTrusted() throws Exception {
    HttpHeaders headers = new DefaultHttpHeaders().add(FORWARDED, "203.0.113.1");
    InetAddress loopback = InetAddress.getLoopbackAddress();
    InetAddress remote = InetAddress.getByName("198.51.100.7");
    Client forwardedClient = Client.of(InetAddress.getByName("203.0.113.1"));
    assertEquals(forwardedClient, Client.of(loopback, headers));
    assertEquals(Client.of(remote), Client.of(remote, headers));
    assertEquals(Client.of(loopback), Client.of(loopback, new DefaultHttpHeaders()));
    assertNotEquals(forwardedClient, Client.of(loopback, headers.add(FORWARDED, "2001:db8::1")));
    for (String malformed : List.of("", "localhost", "203.0.113.1:80", "unknown", ",")) {
      headers.set(FORWARDED, malformed);
      assertEquals(Client.of(loopback), Client.of(loopback, headers), malformed);
    }
  }
}
