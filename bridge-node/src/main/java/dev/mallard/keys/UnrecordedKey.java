package dev.mallard.keys;

import java.io.IOException;

/**
 * A key whose wallets may send without a record. The wallets of all other keys send only through a
 * command's executor.
 *
 * <p>It is meant for test networks. Commands never create one, because a repeated command would not
 * find the transaction, and could pay twice.
 */
public record UnrecordedKey(StoredKey key) implements AccountKey {
  @Override
  public BridgeKey secp256k1() throws IOException {
    return key.secp256k1();
  }
}
