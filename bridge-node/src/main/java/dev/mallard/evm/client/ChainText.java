package dev.mallard.evm.client;

import dev.mallard.stake.BridgeAddress;
import java.net.URI;
import java.util.Optional;

/** How commands name a chain, its tokens and its transactions. */
public final class ChainText {
  private ChainText() {}

  /** "Ethereum (chain 1)", or "chain 1" if its file has no name. */
  public static String label(ChainFile file) {
    String id = "chain " + file.id();
    return file.listing().name().map(name -> name + " (" + id + ")").orElse(id);
  }

  /** What follows an amount of the native token: "ETH", or "native tokens". */
  public static String nativeUnit(ChainFile file) {
    String symbol = NativeToken.declared(file).symbol();
    return symbol.isEmpty() ? "native tokens" : symbol;
  }

  /** "token 0x… of chain 1", or "the native token of chain 1". */
  public static String token(ChainFile file, BridgeAddress token) {
    return (token.equals(BridgeAddress.ZERO) ? "the native token" : "token " + token.toHex())
        + " of "
        + label(file);
  }

  /** A transaction's page in the chain's block explorer (EIP-3091), if it has one. */
  public static Optional<String> transactionUrl(ChainFile file, String hash) {
    return file.listing().explorer().map(base -> below(base, "/tx/" + hash));
  }

  private static String below(URI base, String path) {
    return base.getScheme()
        + "://"
        + base.getRawAuthority()
        + base.getRawPath().replaceFirst("/$", "")
        + path
        + (base.getRawQuery() == null ? "" : "?" + base.getRawQuery());
  }
}
