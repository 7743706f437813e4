package dev.mallard.testnet.harness;

import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.StoredKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;

/** The accounts of the public test mnemonic, by their index, and their keystores. */
public final class Accounts {
  /** One native token, in wei. */
  public static final BigInteger COIN = BigInteger.TEN.pow(18);

  /** A low scrypt cost saves seconds in each command that opens a keystore. */
  private static final int SCRYPT_COST = 1 << 4;

  private Accounts() {}

  public static BridgeKey key(int account) {
    return BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(account));
  }

  public static String address(int account) {
    return Wallet.testCredentials(account).getAddress();
  }

  /** Returns an amount of a token with 18 decimals in its smallest unit. */
  public static BigInteger tokens(long whole) {
    return COIN.multiply(BigInteger.valueOf(whole));
  }

  /** Returns a test account's keystore in a folder, and writes it if the folder has none. */
  public static synchronized String keystore(Path folder, int account) throws IOException {
    Path file = folder.resolve("test-account-" + account + ".json");
    return Files.exists(file)
        ? file.toString()
        : keystore(folder, "test-account-" + account, account);
  }

  public static String keystore(Path folder, String name, int account) throws IOException {
    return keystore(folder, name, key(account));
  }

  /** Writes NAME.json and NAME.password, and returns the path of the former. */
  public static String keystore(Path folder, String name, StoredKey key) throws IOException {
    Path password = Files.writeString(folder.resolve(name + ".password"), "open sesame");
    String encrypted = BridgeKeystore.encrypt(key, password, SCRYPT_COST, new SecureRandom());
    return Files.writeString(folder.resolve(name + ".json"), encrypted).toString();
  }
}
