package dev.mallard.keys;

import java.io.IOException;
import org.apache.tuweni.bytes.Bytes32;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;

/** The key of an ordinary Algorand account. It has no EVM account, and is never a bridge key. */
public final class Ed25519Key implements StoredKey {
  private final Ed25519PrivateKeyParameters key;

  /** Creates a key from a copy of its seed of 32 bytes. */
  public Ed25519Key(byte[] seed) {
    this.key = new Ed25519PrivateKeyParameters(seed);
  }

  public Bytes32 publicKey() {
    return Bytes32.wrap(key.generatePublicKey().getEncoded());
  }

  @Override
  public byte[] exportPrivateKey() {
    return key.getEncoded();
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
