package dev.mallard.operations.flow.token;

import dev.mallard.chain.spi.Notation;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;

/** Writes tokens in their chain's notation. */
public final class TokenText {
  /** The name of a chain's native token, in options and in lists. */
  public static final String NATIVE = "native";

  private TokenText() {}

  /** Returns a token's address or ID. On a chain with IDs, the native token's is 0. */
  public static String write(Deployment chain, BridgeAddress token) {
    Notation notation = chain.family().traits().notation();
    return token.equals(BridgeAddress.ZERO) && notation.contractForm().isPresent()
        ? "0"
        : notation.address(token);
  }

  /** Returns a label such as "token 0x… of chain 1" or "the native token of chain 1". */
  public static String label(Deployment chain, BridgeAddress token) {
    return name(chain, token) + " of " + chain.label();
  }

  /**
   * Formats an amount with its symbol and, unless it is the native token, its token's address or
   * ID.
   */
  public static String amount(Deployment chain, BridgeAddress token, BigInteger units) {
    if (token.equals(BridgeAddress.ZERO)) {
      return chain.file().currency().exact(units);
    }
    try {
      return chain.tokenBridge().metadata(token).format(units, name(chain, token));
    } catch (IOException unreadable) {
      // A faulty token must not block a payout.
      return TokenMetadata.UNKNOWN.format(units, name(chain, token));
    }
  }

  private static String name(Deployment chain, BridgeAddress token) {
    return token.equals(BridgeAddress.ZERO)
        ? "the native token"
        : chain.family().traits().tokenRules().noun() + " " + write(chain, token);
  }
}
