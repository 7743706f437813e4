package dev.mallard.keys;

import java.io.IOException;

/**
 * A key whose wallets may send without a record when no transaction runner is bound to the thread.
 * The wallets of all other keys refuse to.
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
