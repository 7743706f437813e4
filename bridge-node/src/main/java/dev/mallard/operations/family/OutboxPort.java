package dev.mallard.operations.family;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.price.PriceBasis;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.validator.Earnings;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the Outbox of a {@link Deployment}. */
public interface OutboxPort {
  /** Returns how far the Outbox has written the stream to a chain. */
  StreamPosition stream(RsmId destination) throws IOException;

  /** Returns the stream to a chain, or empty if it is not open. */
  Optional<Opening> opening(RsmId destination) throws IOException;

  /**
   * Returns whether this Outbox opens a stream by a separate call, which names the remote
   * contracts. Version 1 contracts instead open the stream when they register the remote validator
   * set.
   */
  boolean hasOpening() throws IOException;

  /** Returns whether the stream to a chain is open, and no reorg can change its first epoch. */
  boolean isOpenInFinalBlock(RsmId destination) throws IOException;

  /** Fails with a remedy if the Outbox cannot open one more working stream. */
  void requireCanOpen() throws IOException;

  /** Returns the bounds on what this chain may send to another. */
  SourceLimits limitsTo(RsmId destination) throws IOException;

  PriceBasis priceBasis(RsmId destination) throws IOException;

  /**
   * Returns the address of the TokenBridge as the Outbox records it. It is empty on a family whose
   * chain descriptions always have the right address.
   */
  default Optional<BridgeAddress> tokenBridge() throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the connected chains: those to which the Outbox sends. They include every source of the
   * Inbox, because registering a source opens the stream for its receipts.
   */
  List<BigInteger> destinations() throws IOException;

  /**
   * Returns the fixed gas that each message to a chain will pay for, given both chains' validators.
   */
  long messageGas(Deployment remote, List<Candidates> sets) throws IOException;

  /**
   * Returns the fees of another chain's validator, for each of that chain's epochs in {@code
   * first..last} in which it has any, in order.
   */
  Earnings fees(RsmId validatorChain, BridgeAddress key, long first, long last) throws IOException;

  /**
   * Returns the price of messages to a chain and the rules for changing it, or empty if the stream
   * has no price yet. May read logs.
   */
  Optional<PriceTerms> priceTerms(RsmId destination) throws IOException;

  /**
   * Returns whether the Outbox would refuse a scheduled price change whose time has come, and that
   * moves the range of allowed prices. Such a move has a waiting period, which an event that {@link
   * PriceTerms} does not show, such as a pause, can restart.
   */
  default boolean isMoveRefused(RsmId destination, PriceSchedule.Step step) throws IOException {
    return false;
  }

  /**
   * Returns a message's price, its sender's balance, and the warnings that this chain's state
   * gives.
   */
  Quote quote(QuoteRequest.OfMessage message, ChainDescriptor destination) throws IOException;

  /**
   * Returns the hashes of the incoming entries whose payout was cancelled, but for which a rate
   * limit has postponed the report of that cancellation to the source.
   */
  default Set<Hash32> deferredCancellations(RsmId source) throws IOException {
    return Set.of();
  }
}
