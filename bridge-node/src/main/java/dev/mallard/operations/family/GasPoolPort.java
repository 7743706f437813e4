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
 * Reads a gas pool, a contract that sells another chain's native token so that a recipient can pay
 * for gas there. If the {@link Deployment} was opened for REST clients, values that depend on no
 * amount may be a few seconds old.
 */
public interface GasPoolPort {
  BridgeAddress address();

  /**
   * Returns whether the contract has the gas pool code of a Mallard release, and uses this chain's
   * Outbox. The other methods may be trusted only if it does.
   */
  boolean isGenuine() throws IOException;

  BridgeAddress sponsor() throws IOException;

  /** Returns the address of this pool's counterpart on a remote chain, if it has one. */
  Optional<BridgeAddress> peer(RsmId remote) throws IOException;

  GasPoolTerms terms(RsmId remote) throws IOException;

  /** Returns the gas with which a purchase from this pool is executed on the destination chain. */
  long arrivalGas(RsmId destination) throws IOException;

  /**
   * Returns whether the pool's sponsor, the account that funds and manages it, cannot raise the gas
   * with which purchases are executed on the destination. That is so in a pool of release 0.5.0.
   */
  boolean hasFixedArrivalGas() throws IOException;

  /**
   * Prices a purchase of another chain's native token.
   *
   * @param amount in that chain's wei
   * @throws Refusal if this pool would refuse the purchase, or might be unable to refund it today
   */
  Quote.GasOffer quote(RsmId destination, BigInteger amount) throws IOException;

  /**
   * Simulates how this pool pays out a purchase that was made at {@code peer}, its counterpart on
   * the source chain. The simulation has the gas that {@code peer} gives a purchase.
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
