package dev.mallard.config;

import static dev.mallard.config.ConfigFolder.errors;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpSettingsTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void bothKeysAreRead() throws IOException {
    Files.writeString(folder.resolve("headers"), "https://rpc.example X-API-Key: secret");
    ConfigResult result =
        new ConfigFolder(folder)
            .read(Map.of("MALLARD_HTTP_PROXY", "env"), Map.of("http.headers-file", "headers"));
    HttpSettings http = assertInstanceOf(ConfigResult.Valid.class, result).config().http();
    assertTrue(http.proxy().isPresent() && http.headers().isPresent(), http::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "http.proxy, socks5://bob:secret@proxy, write http://HOST:PORT",
    "http.proxy, bob:secret@proxy, or env to use HTTPS_PROXY",
    "http.proxy, env, correct HTTPS_PROXY",
    "http.headers-file, X-API-Key: secret, a file with HTTP headers",
    "http.headers-file, headers, line 1"
  })
  void anInvalidValueGetsARemedyAndIsNotShown(String key, String value, String remedy)
      throws IOException {
    Files.writeString(folder.resolve("headers"), "X-API-Key: secret");
    List<String> errors =
        errors(
            new ConfigFolder(folder)
                .read(Map.of("HTTPS_PROXY", "ftp://bob:secret@proxy"), Map.of(key, value)));
    assertEquals(1, errors.size(), errors::toString);
    assertTrue(errors.getFirst().contains(remedy), errors::toString);
    assertFalse(errors.getFirst().contains("secret"), errors::toString);
  }
}
