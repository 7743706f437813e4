package dev.mallard.keys;

import java.io.IOException;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** The key of an ordinary Algorand account. It has no EVM account, and is never a bridge key. */
public final class Ed25519Key implements StoredKey {
  static final int EXPANDED_BYTES = Ed25519.ExpandedKey.EXPANDED_KEY_SIZE;

  private final byte[] stored;
  private final byte[] expanded;
  private final Bytes32 publicKey;

  /** Creates a key from a copy of its seed of 32 bytes. */
  public Ed25519Key(byte[] seed) {
    this(seed, expand(seed));
  }

  private Ed25519Key(byte[] stored, byte[] expanded) {
    this.stored = stored.clone();
    this.expanded = expanded.clone();
    byte[] point = new byte[Ed25519.PUBLIC_KEY_SIZE];
    Ed25519.ExpandedKey.generatePublicKey(expanded, 0, point, 0);
    this.publicKey = Bytes32.wrap(point);
  }

  /** Returns a key that has no seed, such as a derived one, from its scalar and nonce prefix. */
  static Ed25519Key ofExpanded(byte[] expanded) {
    requireLength(expanded, EXPANDED_BYTES);
    return new Ed25519Key(expanded, expanded);
  }

  private static byte[] expand(byte[] seed) {
    requireLength(seed, Ed25519.SECRET_KEY_SIZE);
    byte[] expanded = new byte[EXPANDED_BYTES];
    Ed25519.ExpandedKey.expandPrivateKey(seed, 0, expanded, 0);
    return expanded;
  }

  private static void requireLength(byte[] key, int length) {
    if (key.length != length) {
      throw new IllegalArgumentException("the key has " + key.length + " bytes, not " + length);
    }
  }

  public Bytes32 publicKey() {
    return publicKey;
  }

  /** Returns whether the key has a seed. Those of an ARC-52 wallet have none. */
  public boolean hasSeed() {
    return stored.length == Ed25519.SECRET_KEY_SIZE;
  }

  public Bytes sign(Bytes message) {
    byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
    Ed25519.ExpandedKey.sign(expanded, 0, message.toArray(), 0, message.size(), signature, 0);
    return Bytes.wrap(signature);
  }

  /** Returns the seed, or else the expanded key. */
  @Override
  public byte[] exportPrivateKey() {
    return stored.clone();
  }

  @Override
  public BridgeKey secp256k1() throws IOException {
    throw new IOException(
        "the keystore holds an Algorand account's Ed25519 key, which cannot sign on an EVM chain"
            + " or be a bridge key: give a keystore with a secp256k1 key");
  }

  @Override
  public String toString() {
    return "Ed25519 key of " + publicKey();
  }
}
