package dev.mallard.chain.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HeadersFileTest {
  @TempDir private Path folder = Path.of("");

  private HeadersFile read(String text) throws IOException {
    return HeadersFile.read(Files.writeString(folder.resolve("headers"), text));
  }

  @ParameterizedTest
  @CsvSource({
    "https://rpc.example, all chains",
    "wss://RPC.example:443/ws?x=1, all chains",
    "https://rpc.example./eth, one",
    "https://rpc.example/eth/v1, one",
    "https://rpc.example/ethw, all chains",
    "https://rpc.example/eth/../other, all chains",
    "http://rpc.example, ''",
    "http://rpc.example:443, ''",
    "https://rpc.example:8443, ''",
    "https://a.rpc.example, ''"
  })
  void aHeaderGoesOnlyToTheUrlsBelowItsPrefix(URI url, String expected) throws IOException {
    HeadersFile file =
        read(
            "\uFEFF# keys\r\n\r\n https://rpc.example\tX-API-Key: all chains \r\n"
                + "https://rpc.example/eth x-api-key:one");
    assertEquals(expected, file.headersFor(Origin.of(url), url).getOrDefault("x-api-key", ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "X-API-Key: secret",
        "rpc.example X-API-Key: secret",
        "https://rpc.example secret",
        "https://rpc.example X-API-Key: secret\u001b",
        "https://rpc.example Host: secret",
        "https://rpc.example?key=secret A: b",
        "https://rpc.example/secret% A: b"
      })
  void anInvalidLineIsNamedButNotQuoted(String line) {
    String message = assertThrows(IOException.class, () -> read("\n" + line)).getMessage();
    assertTrue(message.contains("line 2"), message);
    assertFalse(message.contains("secret"), message);
  }
}
