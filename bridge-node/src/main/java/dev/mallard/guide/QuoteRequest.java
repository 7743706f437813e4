package dev.mallard.guide;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;

/** What somebody thinks of sending. */
public sealed interface QuoteRequest {
  /** The chain that it leaves. */
  RsmId from();

  /** Where it goes. */
  RsmId to();

  /**
   * A message to a contract.
   *
   * @param gas that the recipient gets
   * @param flags as {@code Outbox.send} takes them: answers cost something
   * @param account who sends, if that is known
   * @param recipient the contract, if that is known
   */
  record OfMessage(
      RsmId from,
      RsmId to,
      long gas,
      long flags,
      long payloadBytes,
      Optional<BridgeAddress> account,
      Optional<BridgeAddress> recipient)
      implements QuoteRequest {}

  /**
   * Coins or tokens.
   *
   * @param token its address on the chain that it leaves; zero for the coin
   * @param amount in the token's smallest unit
   * @param callGas for the recipient's code; 0 for no call
   * @param dataBytes what the recipient is called with
   * @param account who sends, if that is known
   * @param recipient who gets it, if that is known
   */
  record OfTransfer(
      RsmId from,
      RsmId to,
      BridgeAddress token,
      BigInteger amount,
      long callGas,
      long dataBytes,
      Optional<BridgeAddress> account,
      Optional<BridgeAddress> recipient)
      implements QuoteRequest {
    /** Whether the native token is sent. */
    public boolean isCoin() {
      return token.equals(BridgeAddress.ZERO);
    }

    /** Whether the recipient's code runs. */
    public boolean isCall() {
      return callGas > 0;
    }
  }
}
