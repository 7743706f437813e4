package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.BRIDGE;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.ROUTE;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.model.Payout;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/**
 * The views about the waiting payouts of a chain's TokenBridge or of one token route. The two
 * contracts have the same views, except where a method says otherwise. {@link PayoutEvent} decodes
 * their events.
 */
public record PayoutReader(RsmId chain, BridgeAddress contract, boolean isRoute) {

  public static PayoutReader ofBridge(RsmId chain, BridgeAddress bridge) {
    return new PayoutReader(chain, bridge, /* isRoute= */ false);
  }

  public static PayoutReader ofRoute(RsmId chain, BridgeAddress route) {
    return new PayoutReader(chain, route, /* isRoute= */ true);
  }

  /** Returns the contract's address if it is a route. */
  public Optional<BridgeAddress> route() {
    return isRoute ? Optional.of(contract) : Optional.empty();
  }

  /** Reads the id of the newest payout that had to wait. Ids count from 1. */
  public View<Long> count() {
    return View.number(contract, BRIDGE.delayedCount());
  }

  /**
   * Reads a waiting payout, without the fields {@code index}, {@code cause} and {@code delivery}.
   * The result is empty once the payout is released or cancelled. For a token route it is also
   * empty if the payout has become void and can never be paid, unless release 0.5.0 has deployed
   * the route.
   */
  public View<Optional<Payout>> waiting(long id) {
    return new View<>(contract, BRIDGE.delayed(unsigned(id)), result -> payout(id, result));
  }

  private Optional<Payout> payout(long id, AbiReader fields) throws EndpointFaultException {
    BridgeAddress recipient = fields.address(2);
    Payout payout =
        new Payout(
            chain,
            unsigned(id),
            /* transfer= */ Optional.empty(),
            /* remote= */ fields.number(3, Long.SIZE),
            /* index= */ 0,
            /* token= */ fields.address(0),
            /* amount= */ fields.unsigned(4, 256),
            recipient,
            recipient.toHex(),
            readyAt(seconds(fields, 1)),
            route(),
            /* cause= */ Hash32.ZERO,
            /* delivery= */ Optional.empty());
    return Optional.of(payout).filter(_ -> payout.amount().signum() > 0);
  }

  private Optional<Instant> readyAt(long seconds) {
    return isRoute && seconds == TransferDelay.AWAITS_VERIFIER_SECONDS
        ? Optional.of(Instant.ofEpochSecond(seconds))
        : Payout.readyAtOf(seconds);
  }

  /**
   * Decodes a payout's release time in seconds, capped at {@code Long.MAX_VALUE}. Contracts of
   * version 1 do not bound the delay, so the stored time may exceed a {@code long}.
   */
  static long seconds(AbiReader words, int word) throws EndpointFaultException {
    return words.unsigned(word, 256).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
  }

  /**
   * Reads the hash of the incoming entry that caused a payout, which is zero unless the payout
   * waits. A TokenBridge of version 1 lacks this view.
   */
  public View<Hash32> cause(long id) {
    return View.hash(contract, BRIDGE.causeOf(unsigned(id)));
  }

  /** Reads whether the payouts that a remote chain has caused are paused. */
  public View<Boolean> isPaused(long remote) {
    return View.bool(contract, BRIDGE.isPaused(unsigned(remote)));
  }

  /** Reads the capacity of the rate limit that applies to a payout; zero if none is set. */
  public View<BigInteger> capacity(Payout payout) {
    BigInteger remote = unsigned(payout.remote());
    return new View<>(
        contract,
        isRoute ? ROUTE.limitOf(remote) : BRIDGE.limitOf(payout.token().toHex(), remote),
        result -> result.unsigned(0, 256));
  }

  /**
   * Reads the time, in seconds, from which any account may cancel a payout whose payment has
   * failed; zero until such a failure is recorded. Only a token route that is newer than release
   * 0.5.0 has this view.
   */
  public View<BigInteger> cancellableAt(long id) {
    return View.unsigned(contract, ROUTE.cancellableAt(unsigned(id)), 256);
  }
}
