package dev.mallard.family.quote;

import dev.mallard.family.token.TokenId;
import dev.mallard.guide.Quote;
import dev.mallard.guide.Quote.Warning;
import dev.mallard.guide.QuoteRequest.OfTransfer;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** The source's terms for one token towards one chain. */
public interface Outbound {
  /** Returns the token as payloads name it. */
  TokenId origin();

  /** Returns how many units on the origin chain make one unit on the source. */
  BigInteger scale();

  /** Returns the address of the source's TokenBridge. */
  BridgeAddress bridge();

  /** Returns the gas that the destination's TokenBridge gets for each transfer. */
  BigInteger arrivalGas();

  /** Returns whether a pause prevents sending. */
  boolean isPaused();

  /** Prices a transfer whose amount has no dust, and checks its sender. */
  Cost cost(OfTransfer transfer, Inbound destination) throws IOException;

  /** The source's part of a {@link Quote}. */
  record Cost(
      Optional<Quote.Price> price,
      Optional<BigInteger> balance,
      Optional<BigInteger> allowance,
      Optional<Quote.Call> call,
      List<Warning> warnings) {}
}
