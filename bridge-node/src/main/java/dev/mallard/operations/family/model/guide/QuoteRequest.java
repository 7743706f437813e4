package dev.mallard.operations.family.model.guide;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.Optional;

/** A message, transfer or gas purchase for which a client requests a quote. */
public sealed interface QuoteRequest
    permits QuoteRequest.OfMessage, QuoteRequest.OfPurchase, TransferRequest {
  /** Returns the source chain. */
  RsmId from();

  /** Returns the destination chain. */
  RsmId to();

  /** Returns the stream from the source to the destination. */
  default StreamId stream() {
    return new StreamId(from(), to());
  }

  /**
   * A quote request for a purchase from a listed gas pool.
   *
   * @param amount in the destination's wei
   * @param recipient empty for a new account, which is the most expensive to pay
   */
  record OfPurchase(RsmId from, RsmId to, BigInteger amount, Optional<BridgeAddress> recipient)
      implements QuoteRequest {}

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
}
