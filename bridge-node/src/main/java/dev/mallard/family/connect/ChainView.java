package dev.mallard.family.connect;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.spi.Notation;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Currency;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The facts about a deployment that another chain needs to connect to it, and its own records of
 * other chains. Methods read the newest block unless they say otherwise. Times are in seconds.
 */
public interface ChainView extends AutoCloseable {
  /** Returns the chain file, which {@link #checkDeployment} verifies. */
  ChainDescriptor descriptor();

  default RsmId id() {
    return descriptor().id();
  }

  /** Returns how the chain's users write its addresses. */
  Notation notation();

  /** Returns the unit of the native token. */
  Currency currency();

  /** Returns the timestamp of the newest block. */
  BigInteger now() throws IOException;

  /** Returns the deployment's errors, or else one {@code OK} finding and any warnings. */
  List<Finding> checkDeployment() throws IOException;

  /**
   * Returns what makes a chain unsafe as a source of this one, apart from its {@link SourceLimits}.
   */
  List<Finding> checkSource(ChainView source) throws IOException;

  /**
   * Returns whether a stream is opened by a call that names the remote contracts. Version 1
   * contracts open it when they register the remote validator set.
   */
  boolean hasOpening() throws IOException;

  /** Fails with a remedy if the Outbox cannot open one more working stream. */
  void requireCanOpen() throws IOException;

  /** Returns the bounds on what this chain may send to another. */
  SourceLimits limitsTo(RsmId destination) throws IOException;

  /**
   * Returns a source's bundle limits, lowered as far as this chain requires ([OUT-3]).
   *
   * @throws IOException with a remedy, if that source could block its stream under any limits
   */
  BundleLimits fit(SourceLimits source) throws IOException;

  /** Returns what a delivery costs on this chain now. */
  GasCosts gasCosts() throws IOException;

  /** Returns the current epoch, or zero before the first. */
  BigInteger epoch() throws IOException;

  /** Returns the current validator set at the newest finalized block, and fails if it has none. */
  StakeTable finalSet() throws IOException;

  /** Returns an epoch's validator set, unless it has not begun, or has expired and was deleted. */
  Optional<NamedTable> validatorSet(BigInteger epoch) throws IOException;

  /** Returns the stream to a chain, or empty if it is not open. */
  Optional<Opening> opening(RsmId destination) throws IOException;

  /** Returns whether the stream to a chain is open, and no reorg can change its first epoch. */
  boolean isOpenInFinalBlock(RsmId destination) throws IOException;

  /** Returns whether the price of messages to a chain is set. */
  boolean hasPrice(RsmId destination) throws IOException;

  /** Returns whether the price of messages to a chain is set to zero. */
  boolean isFree(RsmId destination) throws IOException;

  /** Returns how far the Outbox has written the stream to a chain. */
  Position sent(RsmId destination) throws IOException;

  /** Returns the Outbox's accumulator after an earlier entry, if the chain's node still has it. */
  Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException;

  /** Returns how far the Inbox has accepted the stream from a chain. */
  Position accepted(RsmId source) throws IOException;

  /** Returns the validator set that the Inbox holds for a chain, if one is registered. */
  Optional<HeldSet> heldSet(RsmId source) throws IOException;

  /** Returns whether the Inbox's own cap explains why a set expires before its genuine end. */
  boolean isCapped(RsmId source, HeldSet held, long genuineEnd) throws IOException;

  /** Returns the Inbox's cap on a chain's trusting periods, if its first set raised that cap. */
  Optional<BigInteger> raisedCap(RsmId source) throws IOException;

  /**
   * Returns how often a chain's validator set was replaced, or empty if the Inbox does not count.
   */
  Optional<BigInteger> replacements(RsmId source) throws IOException;

  /** Returns who can replace an expired remote validator set. */
  Administrator administrator() throws IOException;

  /** Returns the address of the token bridge. */
  BridgeAddress tokenBridge() throws IOException;

  /** Returns the token bridge that this chain has bound for another, or the zero address. */
  BridgeAddress boundBridge(RsmId remote) throws IOException;

  @Override
  void close();

  /**
   * The values that an Outbox fixed when it opened a stream. An address that it was not given is
   * zero.
   */
  record Opening(BigInteger firstEpoch, BridgeAddress remoteOutbox, BridgeAddress remoteInbox) {
    /** Returns whether attestations name the source's Outbox, as version 2 does ([CERT-1]). */
    public boolean namesOutbox() {
      return !remoteOutbox.equals(BridgeAddress.ZERO);
    }
  }

  /** A number of entries, and the accumulator after them. */
  record Position(BigInteger count, Hash32 acc) {
    /** The position before the first entry. */
    public static final Position START = new Position(BigInteger.ZERO, Hash32.ZERO);
  }
}
