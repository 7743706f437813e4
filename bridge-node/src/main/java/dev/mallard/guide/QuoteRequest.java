package dev.mallard.guide;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.Optional;

/** A message or transfer for which a client requests a quote. */
public sealed interface QuoteRequest {
  /** Returns the source chain. */
  RsmId from();

  /** Returns the destination chain. */
  RsmId to();

  /** Returns the stream from the source to the destination. */
  default StreamId stream() {
    return new StreamId(from(), to());
  }

  /**
   * A quote request for a message to a contract.
   *
   * @param gas the gas limit for the recipient
   * @param flags the flags for {@code Outbox.send}; requesting a response raises the fee
   * @param account the sender, if known
   * @param recipient the receiving contract, if known
   * @param accountText the sender as the client wrote it, if not in hex; {@code account} may be
   *     only its hash
   */
  record OfMessage(
      RsmId from,
      RsmId to,
      long gas,
      long flags,
      long payloadBytes,
      Optional<BridgeAddress> account,
      Optional<BridgeAddress> recipient,
      Optional<String> accountText)
      implements QuoteRequest {
    /** Creates a request whose sender, if any, was written in hex. */
    public OfMessage(
        RsmId from,
        RsmId to,
        long gas,
        long flags,
        long payloadBytes,
        Optional<BridgeAddress> account,
        Optional<BridgeAddress> recipient) {
      this(from, to, gas, flags, payloadBytes, account, recipient, Optional.empty());
    }
  }

  /**
   * A quote request for a transfer of tokens.
   *
   * @param token the token's address on the source; zero for the native token
   * @param amount the amount, in the token's smallest unit
   * @param callGas the gas for calling the recipient; 0 for no call
   * @param dataBytes the size of the data that is passed to the recipient
   * @param account the sender, if known
   * @param recipient the recipient, if known
   * @param accountText the sender in its chain's notation; {@code account} may be only its hash
   * @param recipientText the recipient in its chain's notation
   */
  record OfTransfer(
      RsmId from,
      RsmId to,
      BridgeAddress token,
      BigInteger amount,
      long callGas,
      long dataBytes,
      Optional<BridgeAddress> account,
      Optional<BridgeAddress> recipient,
      Optional<String> accountText,
      Optional<String> recipientText)
      implements QuoteRequest {
    /** Creates a request whose addresses were written in hex. */
    public OfTransfer(
        RsmId from,
        RsmId to,
        BridgeAddress token,
        BigInteger amount,
        long callGas,
        long dataBytes,
        Optional<BridgeAddress> account,
        Optional<BridgeAddress> recipient) {
      this(
          from,
          to,
          token,
          amount,
          callGas,
          dataBytes,
          account,
          recipient,
          Optional.empty(),
          Optional.empty());
    }

    /** Returns a copy with another amount. */
    public OfTransfer withAmount(BigInteger units) {
      return new OfTransfer(
          from,
          to,
          token,
          units,
          callGas,
          dataBytes,
          account,
          recipient,
          accountText,
          recipientText);
    }

    /** Returns a copy whose recipient has the sender's address. */
    public OfTransfer toSender() {
      return new OfTransfer(
          from, to, token, amount, callGas, dataBytes, account, account, accountText, accountText);
    }

    /** Returns whether the native token is sent. */
    public boolean isNativeToken() {
      return token.equals(BridgeAddress.ZERO);
    }

    /** Returns whether the transfer calls the recipient's code. */
    public boolean isCall() {
      return callGas > 0;
    }
  }
}
