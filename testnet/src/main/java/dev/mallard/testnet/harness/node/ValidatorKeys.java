package dev.mallard.testnet.harness.node;

import dev.mallard.config.SecretFile;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The bridge key of one validator of a test network, normally generated at random.
 *
 * @param bridge the key that signs attestations, acks and transactions
 */
public record ValidatorKeys(BridgeKey bridge) {
  /** The scrypt cost, which is low because these keys protect only a test network. */
  private static final int KEYSTORE_WORK = 1 << 12;

  public static final String KEYSTORE = "bridge-key.json";
  public static final String PASSWORD = "bridge-key.password";

  public static ValidatorKeys generate(SecureRandom random) {
    return new ValidatorKeys(BridgeKey.generate(SignatureSchemes.fastest(), random));
  }

  /** Generates keys for {@code count} validators, in validator set order: by ascending address. */
  public static List<ValidatorKeys> generate(int count, SecureRandom random) {
    return Stream.generate(() -> generate(random))
        .limit(count)
        .sorted(Comparator.comparing(keys -> keys.bridge().address()))
        .toList();
  }

  /** Returns the well-known key of a test account. */
  public static ValidatorKeys ofTestAccount(int index) {
    return new ValidatorKeys(BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(index)));
  }

  /** Returns the bridge key's address in hex. */
  public String address() {
    return bridge.address().toHex();
  }

  /** Loads the keys that were saved in a node's folder. */
  public static ValidatorKeys load(Path folder) throws IOException {
    return new ValidatorKeys(
        BridgeKeystore.load(
            folder.resolve(KEYSTORE), folder.resolve(PASSWORD), SignatureSchemes.fastest()));
  }

  /** Writes the keystore and its password file into a node's folder, readable only by the owner. */
  public void save(Path folder, SecureRandom random) throws IOException {
    save(folder.resolve(KEYSTORE), folder.resolve(PASSWORD), random);
  }

  public void save(Path keystore, Path password, SecureRandom random) throws IOException {
    SecretFile.writePassword(password, random);
    SecretFile.write(keystore, BridgeKeystore.encrypt(bridge, password, KEYSTORE_WORK, random));
  }

  /** Returns only the address, so that private keys stay out of logs. */
  @Override
  public String toString() {
    return "validator " + address();
  }
}
