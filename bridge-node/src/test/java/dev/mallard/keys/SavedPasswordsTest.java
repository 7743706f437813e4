package dev.mallard.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.mallard.keys.BridgeKeystore.Passwords;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Keys;
import org.web3j.crypto.Wallet;
import org.web3j.protocol.ObjectMapperFactory;

/**
 * Tests that keystores encrypted by web3j open with password files in each of the forms that other
 * tools accept.
 */
final class SavedPasswordsTest {
  private static final ECKeyPair KEY = ECKeyPair.create(BigInteger.valueOf(7));

  @TempDir private Path folder;

  static List<Arguments> files() {
    return List.of(
        arguments(" pw ", " pw \n".getBytes(UTF_8)),
        arguments(" pw", " pw \r\n\r\n".getBytes(UTF_8)),
        arguments("pw", "\n pw \n".getBytes(UTF_8)),
        arguments("pw", "pw\nanother account's\n".getBytes(UTF_8)),
        arguments("", "\n".getBytes(UTF_8)),
        arguments("", new byte[0]),
        arguments("pw", "\ufeffpw\r\n".getBytes(UTF_8)),
        arguments("\ufeffpw", "\ufeffpw\r\n".getBytes(UTF_8)),
        arguments("möwe", "\ufeffmöwe\r\n".getBytes(UTF_16LE)),
        arguments("möwe", "mo\u0308we\n".getBytes(UTF_8)));
  }

  private static String keystore(String password) throws Exception {
    return ObjectMapperFactory.getObjectMapper()
        .writeValueAsString(Wallet.create(password, KEY, 16, 1));
  }

  private String open(String keystore, byte[] password) throws IOException {
    return BridgeKeystore.load(
            Files.writeString(folder.resolve("key.json"), keystore),
            Files.write(folder.resolve("key.password"), password),
            SignatureSchemes.fastest())
        .address()
        .toHex();
  }

  @ParameterizedTest
  @MethodSource("files")
  void opensKeystoreWithPasswordFile(String password, byte[] file) throws Exception {
    assertEquals("0x" + Keys.getAddress(KEY), open("\ufeff" + keystore(password), file));
  }

  @Test
  void invalidUtf8IsTriedAsRawBytes() {
    byte[] latin = "möwe".getBytes(ISO_8859_1);
    assertTrue(Passwords.inFile(latin).contains(Bytes.wrap(latin)));
  }

  @Test
  void aCleanFileCostsOneDerivation() {
    assertEquals(List.of(Bytes.of('p', 'w')), Passwords.inFile("pw\r\n".getBytes(UTF_8)));
  }

  @Test
  void aDamagedIvDoesNotOpenAsAnotherAccount() throws Exception {
    String damaged = keystore("pw").replaceFirst("\"iv\":\"\\w{8}", "\"iv\":\"00000000");
    IOException refused =
        assertThrows(IOException.class, () -> open(damaged, "pw".getBytes(UTF_8)));
    assertTrue(refused.getMessage().contains("is damaged"), refused.getMessage());
  }
}
