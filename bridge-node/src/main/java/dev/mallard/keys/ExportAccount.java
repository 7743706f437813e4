package dev.mallard.keys;

import dev.mallard.stake.BridgeAddress;
import java.io.IOException;

/** An account whose transactions a command writes unsigned, for its owners to sign elsewhere. */
public sealed interface ExportAccount extends ExternalAccount {
  /** A Safe on an EVM chain. */
  record Safe(BridgeAddress evmAddress) implements ExportAccount {}

  /** Any Algorand account, such as a multisignature account. */
  record Algorand(String address) implements ExportAccount {
    @Override
    public BridgeAddress evmAddress() throws IOException {
      throw new IOException(
          "--account names an Algorand account, which cannot act on an EVM chain");
    }
  }
}
