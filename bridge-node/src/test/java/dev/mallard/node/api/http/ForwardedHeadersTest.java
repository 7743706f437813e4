package dev.mallard.node.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.NodeConfig;
import dev.mallard.config.TrustedProxies;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("G-4")
final class ForwardedHeadersTest {
  private static final NodeConfig.Api DEFAULTS =
      new NodeConfig.Api("127.0.0.1", 0, Optional.of(Path.of("token")));

  private final List<String> warnings = new ArrayList<>();
  private final ForwardedHeaders listed =
      new ForwardedHeaders(
          DEFAULTS.withTrustedProxies(
              TrustedProxies.parse(List.of("10.0.0.0/23", "fd00::1")).orElseThrow()),
          warnings::add);

  private static Client client(String address) {
    return Client.of(InetAddress.ofLiteral(address));
  }

  private static Client accept(ForwardedHeaders forwarded, String peer, String... lines) {
    return forwarded.accept(
        InetAddress.ofLiteral(peer),
        new DefaultHttpHeaders().add(ForwardedHeaders.FOR, List.of(lines)));
  }

  /** A semicolon separates header lines. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10.0.1.255 | 192.0.2.1                     | 192.0.2.1
          10.0.2.0   | 192.0.2.1                     | 10.0.2.0
          127.0.0.1  | 192.0.2.1                     | 127.0.0.1
          10.0.0.1   | 192.0.2.9, 192.0.2.1          | 192.0.2.1
          10.0.0.1   | 192.0.2.9, 192.0.2.1, fd00::1 | 192.0.2.1
          10.0.0.1   | 192.0.2.9;192.0.2.1;10.0.0.2  | 192.0.2.1
          10.0.0.1   | 192.0.2.9, unknown, 10.0.0.2  | 10.0.0.2
          10.0.0.1   | 10.0.0.3, 10.0.0.2            | 10.0.0.3
          10.0.0.1   | 192.0.2.1, ::ffff:10.0.0.2    | 192.0.2.1
          fd00::1    | 2001:db8::1                   | 2001:db8::2
          fd00::2    | 2001:db8::1                   | fd00::2
          """)
  void theClientIsTheNearestUntrustedHop(String peer, String lines, String expected) {
    assertEquals(client(expected), accept(listed, peer, lines.split(";", -1)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",", "localhost", "unknown", "192.0.2.1:80", "7", "1.2.3.256", ":::"})
  void aMalformedEntryCountsAgainstTheProxy(String entry) {
    assertEquals(client("10.0.0.1"), accept(listed, "10.0.0.1", entry));
  }

  @Test
  void eightHopsAreRead() {
    String eight = "192.0.2.1" + ",10.0.0.2".repeat(7);
    assertEquals(client("192.0.2.1"), accept(listed, "10.0.0.1", eight));
    assertEquals(client("10.0.0.2"), accept(listed, "10.0.0.1", eight, "10.0.0.3"));
  }

  @Test
  void byDefaultOnlyLoopbackIsTrusted() {
    var forwarded = new ForwardedHeaders(DEFAULTS, warnings::add);
    assertEquals(client("127.0.0.1"), accept(forwarded, "127.0.0.1"));
    assertEquals(client("192.0.2.1"), accept(forwarded, "127.0.0.6", "192.0.2.1"));
    assertEquals(client("192.0.2.1"), accept(forwarded, "::1", "192.0.2.1"));
    assertEquals(List.of(), warnings);
    assertEquals(client("10.0.0.1"), accept(forwarded, "10.0.0.1", "192.0.2.1"));
  }

  @Test
  void anUnlistedProxyIsLoggedOnce() {
    var forwarded = new ForwardedHeaders(DEFAULTS, warnings::add);
    accept(forwarded, "10.0.0.1");
    assertEquals(List.of(), warnings);
    for (String peer : List.of("127.0.0.1", "10.0.0.1", "10.0.0.2")) {
      accept(forwarded, peer, "192.0.2.1");
    }
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getLast().contains("10.0.0.1"), warnings::toString);
  }
}
