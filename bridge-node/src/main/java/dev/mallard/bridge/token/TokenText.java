package dev.mallard.bridge.token;

import dev.mallard.chain.spi.Notation;
import dev.mallard.family.Deployment;
import dev.mallard.stake.BridgeAddress;

/** Writes tokens in their chain's notation. */
public final class TokenText {
  private TokenText() {}

  /** Returns a token's address or ID. On a chain with IDs, the native token's is 0. */
  public static String write(Deployment chain, BridgeAddress token) {
    Notation notation = chain.family().notation();
    return token.equals(BridgeAddress.ZERO) && notation.contractForm().isPresent()
        ? "0"
        : notation.address(token);
  }

  /** Returns a label such as "token 0x… of chain 1" or "the native token of chain 1". */
  public static String label(Deployment chain, BridgeAddress token) {
    String name =
        token.equals(BridgeAddress.ZERO)
            ? "the native token"
            : chain.tokenBridge().rules().noun() + " " + write(chain, token);
    return name + " of " + chain.label();
  }
}
