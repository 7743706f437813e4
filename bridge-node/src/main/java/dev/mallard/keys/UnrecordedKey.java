package dev.mallard.keys;

import java.io.IOException;

/**
 * A key that may send transactions without recording them on disk first. All other keys send only
 * through a command's executor, which keeps such records.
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
