package dev.mallard.keys;

/** A private key that a keystore can hold. It signs for its own accounts. */
public sealed interface StoredKey extends AccountKey permits BridgeKey, Ed25519Key {
  /** Returns a copy of the private key. Never print it, or write it unencrypted. */
  byte[] exportPrivateKey();
}
