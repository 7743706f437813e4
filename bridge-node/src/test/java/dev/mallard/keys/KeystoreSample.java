package dev.mallard.keys;

import dev.mallard.config.SecretFile;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes32;
import org.web3j.crypto.MnemonicUtils;

/** Defines a sample key of each type, and writes its keystores. */
final class KeystoreSample {
  static final String PASSWORD_FILE = "password";
  static final String TYPED_PASSWORD = " pässwörd 鸭 ";

  /** A low cost for scrypt, which keeps the test short. One keystore has the real cost. */
  private static final int LOW_WORK = 1 << 10;

  private KeystoreSample() {}

  /** Writes two keystores of each key: one with a generated password, and one with a typed one. */
  public static void main(String[] args) throws IOException {
    Path folder = Files.createDirectories(Path.of(args[0]));
    Path password = folder.resolve(PASSWORD_FILE);
    SecureRandom random = new SecureRandom();
    SecretFile.writePassword(password, random);
    for (Map.Entry<String, StoredKey> key : keys().entrySet()) {
      int work = key.getValue() instanceof BridgeKey ? BridgeKeystore.WORK : LOW_WORK;
      SecretFile.write(
          folder.resolve(key.getKey() + ".json"),
          BridgeKeystore.encrypt(key.getValue(), password, work, random));
      SecretFile.write(
          folder.resolve(key.getKey() + "-typed.json"),
          BridgeKeystore.encrypt(key.getValue(), TYPED_PASSWORD, LOW_WORK, random));
    }
  }

  /** Returns the keys by the name of their files. */
  static Map<String, StoredKey> keys() {
    byte[] secret = Bytes32.repeat((byte) 7).toArray();
    return Map.of(
        "secp256k1",
        BridgeKey.of(SignatureSchemes.fastest(), secret),
        "ed25519",
        new Ed25519Key(secret),
        "ed25519-expanded",
        AlgorandMnemonic.keys(MnemonicUtils.generateMnemonic(secret)).findFirst().orElseThrow());
  }
}
