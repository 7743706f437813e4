package dev.mallard.keys;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the keystores that an earlier release wrote, by running {@link KeystoreSample}, still
 * open.
 */
final class ReleasedKeystoresTest {
  @ParameterizedTest
  @ValueSource(strings = "5c1ed1e79")
  void everyTypeOfKeyOpensWithAPasswordFileAndWithATypedPassword(String release)
      throws IOException {
    Path folder = Path.of("src/test/fixtures", release, "keystores");
    for (Map.Entry<String, StoredKey> key : KeystoreSample.keys().entrySet()) {
      assertSameKey(
          key.getValue(),
          BridgeKeystore.loadAny(
              folder.resolve(key.getKey() + ".json"),
              folder.resolve(KeystoreSample.PASSWORD_FILE),
              SignatureSchemes.fastest()));
      assertSameKey(
          key.getValue(),
          BridgeKeystore.open(
              folder.resolve(key.getKey() + "-typed.json"),
              KeystoreSample.TYPED_PASSWORD,
              SignatureSchemes.fastest()));
    }
  }

  private static void assertSameKey(StoredKey expected, StoredKey opened) {
    assertEquals(KeyType.of(expected), KeyType.of(opened));
    assertEquals(KeyType.address(expected), KeyType.address(opened));
    assertArrayEquals(expected.exportPrivateKey(), opened.exportPrivateKey());
  }
}
