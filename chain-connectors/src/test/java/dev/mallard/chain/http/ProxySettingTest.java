package dev.mallard.chain.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProxySettingTest {
  private static Optional<Proxy> proxyFor(ProxySetting setting, String url) {
    return setting.proxyFor(Origin.of(URI.create(url)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                  | https://rpc.example      | true",
        "''                  | http://localhost:8545    | false",
        "''                  | ws://127.0.0.2           | false",
        "''                  | http://[::1]             | false",
        "*                   | https://rpc.example      | false",
        "a.test, RPC.example | https://rpc.example.     | false",
        "example             | https://rpc.example      | false",
        ".example            | https://rpc.example      | false",
        "*.example           | wss://rpc.example        | false",
        "ample               | https://rpc.example      | true",
        "rpc.example:443     | https://rpc.example      | false",
        "rpc.example:443     | https://rpc.example:8443 | true",
        "10.0.0.0/9          | http://10.127.0.1        | false",
        "10.0.0.0/9          | http://10.128.0.1        | true",
        "10.0.0.0/99         | http://10.0.0.1          | true",
        "0.0.1               | http://10.0.0.1          | true",
        "fd00::/8            | http://[fd00::7]         | false",
        "fd00::/8            | http://10.0.0.1          | true",
        "fd00:0::7           | http://[fd00::7]:1       | false",
        "[fd00::7]:1         | http://[fd00::7]:1       | false"
      })
  void loopbackAndNoProxyAreReachedDirectly(String noProxy, String url, boolean isProxied) {
    ProxySetting setting = ProxySetting.parse("http://proxy.example", Map.of("NO_PROXY", noProxy));
    assertEquals(isProxied, proxyFor(setting, url).isPresent());
    Map<String, String> both = Map.of("no_proxy", noProxy, "http_proxy", "p", "HTTPS_PROXY", "p");
    assertEquals(
        isProxied, ProxySetting.unset(both).unusedProxy(Origin.of(URI.create(url))).isPresent());
  }

  @Test
  void theEnvironmentIsUsedOnlyOnRequest() {
    Map<String, String> environment =
        Map.of("https_proxy", "bob:p%40ss@lower.example:3128", "HTTPS_PROXY", "http://upper");
    assertEquals(Optional.empty(), proxyFor(ProxySetting.unset(environment), "https://a.example"));
    ProxySetting setting = ProxySetting.parse("env", environment);
    Proxy proxy = proxyFor(setting, "wss://a.example").orElseThrow();
    assertEquals("http://lower.example:3128", proxy.toString());
    assertEquals(Optional.of("bob:p@ss"), proxy.login());
    assertEquals(Optional.empty(), proxyFor(setting, "http://a.example"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "socks5://bob:secret@proxy",
        "https://bob:secret@proxy",
        "http://bob:secret word@proxy",
        "http://bob:secret#1@proxy",
        "http://bob:secret@proxy:99999",
        "http://proxy/secret"
      })
  void anInvalidUrlIsRefusedWithoutQuotingIt(String url) {
    for (String setting : new String[] {url, "env"}) {
      String message =
          assertThrows(
                  IllegalArgumentException.class,
                  () -> ProxySetting.parse(setting, Map.of("HTTPS_PROXY", url)))
              .getMessage();
      assertTrue(message.contains("write http://HOST:PORT"), message);
      assertFalse(message.contains("secret"), message);
    }
  }
}
