package dev.mallard.testnet.scenarios.demo.token;

import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * The test user's tokens on one of two chains. Amounts are in the origin chain's smallest unit.
 * Refunds, and tokens that are sent back to their origin chain, go to a second account, the
 * receiver. It pays no fees, so only those payments change its balance.
 */
public interface TokenHolder {
  /** The accounts to which the demo sends. */
  enum Recipient {
    USER,
    RECEIVER,
    /** An account that the token bridge refuses to pay. */
    UNPAYABLE
  }

  /** A token of this chain. */
  record Token(Origin origin, String symbol, int decimals) {}

  /** Returns this chain's native token and its test token. */
  List<Token> originals() throws IOException;

  /** Returns a recipient's address: 20 bytes on an EVM chain, and 32 on Algorand. */
  Bytes address(Recipient recipient);

  /** Submits a transfer without waiting for its block. It does not read the other chain. */
  void send(Origin token, BigInteger amount, Bytes recipient) throws IOException;

  /** Returns the amount of a token that the {@link Recipient#RECEIVER} account has received. */
  BigInteger received(Origin token) throws IOException;

  /**
   * Returns the token bridge's balance of an original token, or the supply of a wrapped one. Both
   * come from the token, and not from the bridge's own records.
   */
  BigInteger bridged(Origin token) throws IOException;
}
