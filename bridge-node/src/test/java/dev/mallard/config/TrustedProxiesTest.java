package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TrustedProxiesTest {
  @TempDir private Path folder;

  private ConfigResult read(String value) throws IOException {
    return new ConfigFolder(folder).with("# trusted-proxies", "trusted-proxies = " + value).read();
  }

  private static TrustedProxies proxies(ConfigResult result) {
    return ConfigFolder.validConfig(result).api().trustedProxies();
  }

  @Test
  void aListReplacesTheDefault() throws IOException {
    assertEquals(TrustedProxies.LOOPBACK, proxies(new ConfigFolder(folder).read()));
    assertEquals(List.of(), proxies(read("['none']")).blocks());
    TrustedProxies listed = proxies(read("['10.0.1.7', 'fd00:1::/64']"));
    assertTrue(listed.contains(InetAddress.ofLiteral("fd00:1::9")));
    assertFalse(listed.contains(InetAddress.getLoopbackAddress()));
    var environment = Map.of("MALLARD_API_TRUSTED_PROXIES", "10.0.1.7, fd00:1::/64");
    assertEquals(listed, proxies(new ConfigFolder(folder).read(environment, Map.of())));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "true",
        "[7]",
        "['localhost']",
        "['0.0.0.0/0']",
        "['10.0.0.0/33']",
        "['::1/129']",
        "['10.1/16']",
        "['010.0.0.1']",
        "['10.0.0.1:80']",
        "['none', '::1']"
      })
  void anInvalidListIsRefused(String value) throws IOException {
    List<String> errors = ConfigFolder.errors(read(value));
    assertEquals(1, errors.size(), errors::toString);
    assertTrue(errors.getFirst().contains(TrustedProxies.REMEDY), errors::toString);
  }

  @Test
  void theListIsBounded() {
    assertTrue(TrustedProxies.parse(Collections.nCopies(64, "::1")).isPresent());
    assertFalse(TrustedProxies.parse(Collections.nCopies(65, "::1")).isPresent());
  }
}
