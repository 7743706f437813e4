package dev.mallard.operations.family;

import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.route.GasPoolTerms;
import dev.mallard.operations.family.model.transfer.ContractCall;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Reads a gas pool on the chain of a {@link Deployment}. For third parties, values that depend on
 * no amount may be a few seconds old.
 */
public interface GasPoolPort {
  BridgeAddress address();

  /**
   * Returns whether the contract is a release's gas pool on this chain's Outbox. The other methods
   * may be trusted only if it is.
   */
  boolean isGenuine() throws IOException;

  BridgeAddress sponsor() throws IOException;

  /** Returns the pool on another chain with which this one is linked. */
  Optional<BridgeAddress> peer(RsmId remote) throws IOException;

  GasPoolTerms terms(RsmId remote) throws IOException;

  /** Returns the gas that this pool gives a purchase on its destination. */
  long arrivalGas(RsmId destination) throws IOException;

  /** Returns whether the sponsor cannot raise the arrival gas, as in a pool of release 0.5.0. */
  boolean hasFixedArrivalGas() throws IOException;

  /**
   * Prices a purchase of another chain's native token.
   *
   * @param amount in that chain's wei
   * @throws Refusal if this pool would refuse the purchase, or might be unable to refund it today
   */
  Quote.GasOffer quote(RsmId destination, BigInteger amount) throws IOException;

  /**
   * Simulates this pool's payout of a purchase from its peer, with the gas that the peer gives it.
   *
   * @param recipient empty for a new account
   * @throws Refusal if the payout would fail
   */
  void requirePayout(
      RsmId source, GasPoolPort peer, Optional<BridgeAddress> recipient, BigInteger amount)
      throws IOException;

  /** Returns the call that accepts an offer for a recipient, at no higher price. */
  ContractCall purchase(
      Quote.GasOffer offer, ChainDescriptor destination, AccountAddress recipient);
}
