package dev.mallard.keys;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Wallet;
import org.web3j.crypto.exception.CipherException;
import org.web3j.protocol.ObjectMapperFactory;

class BridgeKeystoreTest {
  private final SignatureScheme scheme = SignatureSchemes.fastest();

  @TempDir private Path folder;
  private Path keystore;
  private Path password;

  @BeforeEach
  void writePassword() throws IOException {
    keystore = folder.resolve("bridge-key.json");
    password = Files.writeString(folder.resolve("password"), "correct horse\n");
  }

  @Test
  void aKeyThatWeb3jSavedOpens() throws IOException {
    save(BridgeKey.of(SignatureSchemes.fastest(), Validators.key(1).exportPrivateKey()));
    assertEquals(
        Validators.key(1).address(), BridgeKeystore.load(keystore, password, scheme).address());
  }

  /** Uses the two test vectors of the Web3 Secret Storage Definition. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        "kdf":"scrypt","kdfparams":{"dklen":32,"n":262144,"p":8,"r":1,
        "salt":"ab0c7876052600dd703518d6fc3fe8984592145b591fc8fb5c6d43190334ba19"},
        "cipherparams":{"iv":"83dbcc02d8ccb40e466191a123791e0e"},
        "ciphertext":"d172bf743a674da9cdad04534d56926ef8358534d458fffccd4e6ad2fbde479c",
        "mac":"2103ac29920d71da29f15d75b4a16dbe95cfd7ff8faea1056c33131d846e3097"\
        """,
        """
        "kdf":"pbkdf2","kdfparams":{"dklen":32,"c":262144,"prf":"hmac-sha256",
        "salt":"ae3cd4e7013836a3df6bd7241b12db061dbe2c6785853cce422d148a624ce0bd"},
        "cipherparams":{"iv":"6087dab2f9fdbbfaddc31a909735c1e6"},
        "ciphertext":"5318b4d5bcd28de64ee5559e671353e16f075ecae9f99c7a79a38af5f869aa46",
        "mac":"517ead924a9d0dc3124507e3393d175ce3ff7c1e96529c6c555ce9e51205e9b2"\
        """
      })
  void opensTheWeb3SecretStorageTestVectors(String crypto) throws IOException {
    Files.writeString(
        keystore, "{\"version\":3,\"crypto\":{\"cipher\":\"aes-128-ctr\"," + crypto + "}}");
    Files.writeString(password, "testpassword");
    byte[] secret =
        Bytes.fromHexString("7a28b5ba57c53603b0b07b56bba752f7784bf506fa95edc395f5cf6c7514fe9d")
            .toArrayUnsafe();
    assertArrayEquals(secret, BridgeKeystore.load(keystore, password, scheme).exportPrivateKey());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"kdf\":\"scrypt\",\"kdfparams\":{\"dklen\":32,\"n\":1073741824,\"r\":8,\"p\":1,\"salt\":\"00\"}",
        "\"kdf\":\"scrypt\",\"kdfparams\":{\"dklen\":32,\"n\":2,\"r\":1000000,\"p\":1,\"salt\":\"00\"}",
        "\"kdf\":\"scrypt\",\"kdfparams\":{\"dklen\":32,\"n\":2,\"r\":2147483647,\"p\":2147483647,\"salt\":\"00\"}",
        "\"kdf\":\"pbkdf2\",\"kdfparams\":{\"dklen\":32,\"c\":2000000000,\"prf\":\"hmac-sha256\",\"salt\":\"00\"}"
      })
  void rejectsExcessiveKeyDerivationCost(String kdf) throws IOException {
    Files.writeString(
        keystore,
        "{\"version\":3,\"crypto\":{\"cipher\":\"aes-128-ctr\",\"ciphertext\":\"00\","
            + kdf
            + "}}");
    assertLoadFails(
        keystore, password, keystore.toString(), "too long to open", "encrypt the key again");
  }

  @Test
  void anEndlessFileIsNotReadToItsEnd() {
    assertLoadFails(Path.of("/dev/zero"), password, "/dev/zero", "specify another file");
  }

  @Test
  void wrongPasswordErrorNamesTheFileAndRemedy() throws IOException {
    save(BridgeKey.of(SignatureSchemes.fastest(), Validators.key(1).exportPrivateKey()));
    Path other = Files.writeString(folder.resolve("other"), "wrong");
    assertLoadFails(
        keystore, other, keystore.toString(), other.toString(), "give the password file");
  }

  @Test
  void invalidOrMissingKeystoreErrorNamesTheFile() throws IOException {
    for (String content : new String[] {"", "not json", "[]", "{}", "null", "{\"version\":3}"}) {
      Files.writeString(keystore, content);
      assertLoadFails(keystore, password, keystore.toString());
    }
    assertLoadFails(folder.resolve("missing.json"), password, "missing.json", "cannot be read");
  }

  @Test
  void missingOrEmptyPasswordFileErrorNamesTheFile() throws IOException {
    save(BridgeKey.of(SignatureSchemes.fastest(), Validators.key(1).exportPrivateKey()));
    assertLoadFails(keystore, folder.resolve("nothing"), "nothing", "password file");
    assertLoadFails(
        keystore, Files.writeString(folder.resolve("empty"), " \n"), "empty", "password file");
  }

  private void save(BridgeKey key) throws IOException {
    try {
      ECKeyPair pair = ECKeyPair.create(key.exportPrivateKey());
      Files.write(
          keystore,
          ObjectMapperFactory.getObjectMapper()
              .writeValueAsBytes(Wallet.createLight("correct horse", pair)));
    } catch (CipherException e) {
      throw new IOException(e);
    }
  }

  private void assertLoadFails(Path file, Path passwordFile, String... parts) {
    IOException failure =
        assertThrows(IOException.class, () -> BridgeKeystore.load(file, passwordFile, scheme));
    for (String part : parts) {
      assertTrue(failure.getMessage().contains(part), failure.getMessage());
    }
    assertFalse(failure.getMessage().contains("correct horse"), failure.getMessage());
  }
}
