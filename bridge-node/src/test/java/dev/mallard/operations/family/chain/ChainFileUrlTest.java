package dev.mallard.operations.family.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the validation of URLs and redirects. Nothing here resolves a name or opens a socket. */
final class ChainFileUrlTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://a.invalid/a",
        "http://localhost/a",
        "http://127.0.0.1:80/a",
        "http://[::1]/a"
      })
  void acceptsHttpsAndLoopback(String url) {
    assertEquals(url, ChainFileUrl.parse(url).toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://a.invalid/a",
        "http://192.0.2.1/a",
        "http://127.0.0.1.invalid/a",
        "http://localhost@a.invalid/a",
        "file:///a.toml",
        "https://a.invalid/a#",
        "https://a.invalid/a#sha256=12"
      })
  void refusesOtherUrls(String url) {
    assertThrows(IllegalArgumentException.class, () -> ChainFileUrl.parse(url));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://a.invalid/a",
        "http://localhost/a",
        "https://localhost/a",
        "file:///a",
        "a b"
      })
  void refusesWeakerRedirects(String target) {
    ChainFileUrl url = ChainFileUrl.parse("https://a.invalid/a");
    assertThrows(IOException.class, () -> url.redirectedTo(target));
  }

  @Test
  void aRedirectKeepsTheFingerprintAndDropsCredentials() throws IOException {
    String ofNothing = "E3B0C44298FC1C149AFBF4C8996FB92427AE41E4649B934CA495991B7852B855";
    ChainFileUrl url = ChainFileUrl.parse("https://u:p@a.invalid/a?k=1#sha256=" + ofNothing);
    assertEquals("https://a.invalid/a", url.toString());
    ChainFileUrl next = url.redirectedTo("//b.invalid/b#sha256=" + "0".repeat(64));
    assertEquals("https://b.invalid/b", next.location().toString());
    assertEquals(Optional.of(Fingerprint.of(new byte[0])), next.fingerprint());
  }
}
