package dev.mallard.operations.family;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.price.GasCosts;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.trust.SetHistory;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the Inbox of a {@link Deployment}. */
public interface InboxPort {
  /** Returns how far the Inbox has accepted the stream from a chain. */
  InboxStream stream(RsmId source) throws IOException;

  /**
   * Returns the validator set that the Inbox holds for a chain, even if it is forged or has
   * expired.
   */
  Optional<TrustedSet> trustedSet(RsmId source) throws IOException;

  /**
   * Returns the findings that make it unsafe for this chain to receive messages from {@code
   * source}. The bounds on what that chain may send ({@link SourceLimits}) are checked separately,
   * by {@link #fit}.
   */
  List<Finding> checkSource(Deployment source) throws IOException;

  /**
   * Returns a source's limits on the size of bundles, lowered until this chain can accept every
   * bundle within them ([OUT-3]).
   *
   * @throws IOException with a remedy, if under any limits that source could send something that
   *     blocks its stream
   */
  BundleLimits fit(SourceLimits source) throws IOException;

  /** Returns what a delivery costs on this chain now. */
  GasCosts gasCosts() throws IOException;

  /**
   * Returns how much gas payouts and failed messages need on this chain, given what it charges for
   * creating new state, such as a storage slot. The figures allow for the hard forks that the chain
   * node has scheduled.
   */
  default GasNeeds gasNeedsAhead() throws IOException {
    return GasNeeds.DEFAULT;
  }

  /**
   * Returns the present gas price, on which the price of messages to this chain should be based. On
   * a chain with a fee market, it lacks the headroom for a rising base fee that {@link #gasCosts}
   * includes.
   */
  default BigInteger gasPrice() throws IOException {
    return gasCosts().weiPerGas();
  }

  /** Returns the typical {@link #gasPrice} of a period, or empty if its blocks are not known. */
  default Optional<BigInteger> medianGasPrice(Duration period) throws IOException {
    return Optional.of(gasPrice());
  }

  /**
   * Returns whether the Inbox's own maximum trusting period explains why the validator set that it
   * holds expires before {@code genuineEnd}, the expiry that the source has given the set.
   */
  boolean isCapped(RsmId source, TrustedSet held, long genuineEnd) throws IOException;

  SetHistory setHistory(RsmId source) throws IOException;

  /**
   * Returns whether entries that the contracts have stored can still cause token payouts after
   * their source's validator set has expired, as they can in older contracts.
   */
  boolean paysAfterExpiry() throws IOException;

  /**
   * Returns whether the recovery from a forgery keeps the source's payouts paused permanently,
   * because the contracts can never void the forged entries that they have stored.
   */
  default boolean needsPermanentPause(RsmId source) throws IOException {
    return false;
  }

  /** Reads this chain's trust in the validator set of a connected chain. */
  SetTrust trust(RsmId remote) throws IOException;

  /** Returns the warnings that this chain's rules and state give for a message to it. */
  List<Finding> checkDelivery(QuoteRequest.OfMessage message, ChainDescriptor source)
      throws IOException;

  /**
   * Describes what a message waits for, if the Inbox has accepted it but not yet executed it.
   * Returns empty for any other message.
   */
  default Optional<String> pending(MessageId id) throws IOException {
    return Optional.empty();
  }

  /** Returns whether a message and all earlier entries have their outcome. */
  default boolean isSettledUpTo(MessageId id) throws IOException {
    return stream(id.stream().source()).accepted().count() >= id.index();
  }
}
