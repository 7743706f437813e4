package dev.mallard.evm.client;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;

/** Formats references to a chain, its tokens and its transactions for command output. */
public final class ChainText {
  private ChainText() {}

  /** Returns a label such as "Ethereum (chain 1)", or "chain 1" if the chain file has no name. */
  public static String label(ChainFile file) {
    return file.label();
  }

  /** Returns a label such as "token 0x… of chain 1" or "the native token of chain 1". */
  public static String token(ChainFile file, BridgeAddress token) {
    return (token.equals(BridgeAddress.ZERO) ? "the native token" : "token " + token.toHex())
        + " of "
        + label(file);
  }
}
