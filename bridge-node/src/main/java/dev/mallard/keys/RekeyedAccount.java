package dev.mallard.keys;

import java.io.IOException;

/** An Algorand account, by its address, and the key to which it was rekeyed. */
public record RekeyedAccount(String address, AccountKey authorizer) implements AccountKey {
  /**
   * Always fails, because the EVM account of the key that signs for this Algorand account is not
   * the account that the user named.
   */
  @Override
  public BridgeKey secp256k1() throws IOException {
    throw new IOException(
        "--account names an Algorand account, which cannot sign on an EVM chain: omit it");
  }
}
