package dev.mallard.evm.client;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import java.net.URI;
import java.util.Optional;

/** Formats references to a chain, its tokens and its transactions for command output. */
public final class ChainText {
  private ChainText() {}

  /** Returns a label such as "Ethereum (chain 1)", or "chain 1" if the chain file has no name. */
  public static String label(ChainFile file) {
    return file.label();
  }

  /**
   * Returns the unit for amounts of the native token: its symbol, or "native tokens" if that is
   * unknown.
   */
  public static String nativeUnit(ChainFile file) {
    String symbol = NativeToken.declared(file).symbol();
    return symbol.isEmpty() ? "native tokens" : symbol;
  }

  /** Returns a label such as "token 0x… of chain 1" or "the native token of chain 1". */
  public static String token(ChainFile file, BridgeAddress token) {
    return (token.equals(BridgeAddress.ZERO) ? "the native token" : "token " + token.toHex())
        + " of "
        + label(file);
  }

  /**
   * Returns the URL of a transaction in the chain's block explorer (EIP-3091), if the chain file
   * names one.
   */
  public static Optional<String> transactionUrl(ChainFile file, String hash) {
    return file.listing().explorer().map(base -> appendPath(base, "/tx/" + hash));
  }

  private static String appendPath(URI base, String path) {
    return base.getScheme()
        + "://"
        + base.getRawAuthority()
        + base.getRawPath().replaceFirst("/$", "")
        + path
        + (base.getRawQuery() == null ? "" : "?" + base.getRawQuery());
  }
}
