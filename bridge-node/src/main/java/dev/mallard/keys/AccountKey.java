package dev.mallard.keys;

import java.io.IOException;

/** The key with which a command signs transactions. It need not have an account on every family. */
public sealed interface AccountKey permits StoredKey, RekeyedAccount {
  /** Returns the key for use on an EVM chain or as a bridge key, or fails with the reason. */
  BridgeKey secp256k1() throws IOException;
}
