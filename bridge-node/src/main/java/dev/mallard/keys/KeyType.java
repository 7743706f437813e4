package dev.mallard.keys;

import dev.mallard.picsou.internal.sign.SignatureScheme;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.tuweni.bytes.Bytes;

/**
 * How a keystore marks the curve of its key. A keystore for an Ed25519 key, such as one from an
 * Algorand mnemonic, has the layout of a Web3 keystore, with two differences: its cipher has
 * another name, and the input of its MAC begins with a prefix.
 *
 * <p>Almost every Ed25519 seed is also a valid secp256k1 key, so a program that knows only Web3
 * keystores must fail to open such a file. Some programs ignore the cipher's name, which is why the
 * MAC differs too.
 */
enum KeyType {
  SECP256K1("aes-128-ctr", ""),
  ED25519("aes-128-ctr/ed25519", "ed25519"),

  /** An Ed25519 key of 64 bytes that has no seed, as derived from a mnemonic of 24 words. */
  ED25519_EXPANDED("aes-128-ctr/ed25519-expanded", "ed25519-expanded");

  private final String cipher;
  private final String macPrefix;

  KeyType(String cipher, String macPrefix) {
    this.cipher = cipher;
    this.macPrefix = macPrefix;
  }

  static KeyType of(StoredKey key) {
    return switch (key) {
      case BridgeKey _ -> SECP256K1;
      case Ed25519Key ed25519 -> ed25519.hasSeed() ? ED25519 : ED25519_EXPANDED;
    };
  }

  static KeyType ofCipher(String name) {
    return Arrays.stream(values())
        .filter(type -> type.cipher.equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unsupported cipher"));
  }

  /** Returns the hex digits of a keystore's {@code address} field. */
  static String address(StoredKey key) {
    return switch (key) {
      case BridgeKey secp256k1 -> secp256k1.address().toHex().substring(2);
      case Ed25519Key ed25519 -> ed25519.publicKey().toUnprefixedHexString();
    };
  }

  String cipher() {
    return cipher;
  }

  int keyBytes() {
    return this == ED25519_EXPANDED ? Ed25519Key.EXPANDED_BYTES : BridgeKey.BYTES;
  }

  Bytes macPrefix() {
    return Bytes.wrap(macPrefix.getBytes(StandardCharsets.US_ASCII));
  }

  StoredKey key(SignatureScheme scheme, byte[] privateKey) {
    return switch (this) {
      case SECP256K1 -> BridgeKey.of(scheme, privateKey);
      case ED25519 -> new Ed25519Key(privateKey);
      case ED25519_EXPANDED -> Ed25519Key.ofExpanded(privateKey);
    };
  }
}
