package dev.mallard.keys;

import dev.mallard.stake.BridgeAddress;
import java.io.IOException;

/** An account whose key is outside this process. */
public sealed interface ExternalAccount extends AccountKey
    permits RemoteKey, WalletAccount, ExportAccount {
  @Override
  default BridgeKey secp256k1() throws IOException {
    throw new IOException("this needs a keystore: give one with --key");
  }

  @Override
  BridgeAddress evmAddress() throws IOException;
}
