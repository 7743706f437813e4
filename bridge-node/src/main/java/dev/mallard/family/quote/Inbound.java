package dev.mallard.family.quote;

import dev.mallard.guide.Quote.Warning;
import dev.mallard.guide.QuoteRequest.OfTransfer;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** The destination's terms for one token from one chain. Amounts are in the destination's unit. */
public interface Inbound {
  /** Returns the token that the recipient gets. */
  BridgeAddress token();

  /** Returns that token as the chain's users write it, or empty if they write it in hex. */
  Optional<String> tokenText();

  /** Returns the token's precision, or empty if it has all decimals of its origin. */
  Optional<Precision> precision();

  /** Returns the length of an account's full address. */
  int accountBytes();

  /** Returns the recipient's full address, if the request has it. */
  Optional<Bytes> account(OfTransfer transfer);

  /** Returns whether a pause delays arrivals. */
  boolean isPaused();

  /** Returns the rate limit on payouts, if there is one. */
  Optional<LimitBucket> limit();

  /** Returns whether one more payout can wait for the rate limit ([AVM-8]). */
  boolean canDelay();

  /** Checks that the amount can be paid, and that the recipient, if known, can receive it. */
  PendingRead<Payment> payment(OfTransfer transfer, BigInteger amount);

  /** The decimals of a wrapped token, and how many more it has on its origin chain. */
  record Precision(int decimals, int dropped, String symbol) {}

  /** The recipient's present balance, and the obstacles to paying it. */
  record Payment(Optional<BigInteger> balance, List<Warning> warnings) {}
}
