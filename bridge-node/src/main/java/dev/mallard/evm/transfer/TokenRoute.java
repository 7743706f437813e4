package dev.mallard.evm.transfer;

import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.Later;
import dev.mallard.evm.client.ReadChain;
import dev.mallard.evm.client.RemoteSetStatus;
import dev.mallard.guide.Quote;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * What every transfer of a token from one chain to another meets now.
 *
 * @param homeChain where the token comes from
 * @param homeToken its address there
 * @param arrives its address on the other chain; empty if it can't go there
 * @param isHeldHere whether nothing may leave for that chain
 * @param isHeldThere whether what arrives there waits
 * @param arrivalGas that the bridge there gets for each transfer
 * @param limit of what is released there at once; empty if there is none
 * @param trust warnings about the contracts' versions and the validator sets
 */
record TokenRoute(
    BigInteger homeChain,
    BridgeAddress homeToken,
    Optional<BridgeAddress> arrives,
    boolean isHeldHere,
    boolean isHeldThere,
    BigInteger arrivalGas,
    Optional<Limit> limit,
    List<Quote.Warning> trust) {
  /** Which one. */
  record Key(RsmId from, RsmId to, BridgeAddress token) {}

  /**
   * A rate limit.
   *
   * @param room amount that may be released now
   */
  record Limit(BigInteger perSecond, BigInteger room) {
    /** Seconds that an amount waits; 0 if it need not. */
    BigInteger secondsFor(BigInteger amount) {
      return amount
          .subtract(room)
          .max(BigInteger.ZERO)
          .add(perSecond)
          .subtract(BigInteger.ONE)
          .divide(perSecond);
    }
  }

  static TokenRoute read(ReadChain here, ReadChain there, BridgeAddress token) throws IOException {
    ContractViews ours = here.contracts();
    ContractViews theirs = there.contracts();
    Later<Boolean> isHome = Later.ask(ours.bridge().isHome(token.toHex()));
    Later<Boolean> isBridgeHeldHere = Later.ask(ours.bridge().isPaused(there.id()));
    Later<Boolean> isOutboxHeld = Later.ask(ours.outbox().isPaused(there.id()));
    Later<Boolean> isBridgeHeldThere = Later.ask(theirs.bridge().isPaused(here.id()));
    Later<BigInteger> arrivalGas = Later.ask(ours.bridge().arrivalGas(there.id()));
    Later<Boolean> isInboxHeld = Later.ask(theirs.inbox().isPaused(here.id()));
    Later<RemoteSetStatus> setHere =
        Later.ask(() -> RemoteSetStatus.read(here.chain(), ours, there.id()));
    Later<RemoteSetStatus> setThere =
        Later.ask(() -> RemoteSetStatus.read(there.chain(), theirs, here.id()));
    var home = ContractViews.ask(ours.bridge().homeOf(token.toHex()));
    BigInteger homeChain = home.component1();
    BridgeAddress homeToken = BridgeAddress.fromHex(home.component2());
    Optional<BridgeAddress> arrives = Optional.empty();
    if (homeChain.equals(there.id())) {
      arrives = Optional.of(homeToken);
    } else if (homeChain.equals(here.id()) && isHome.get()) {
      arrives = bridged(there, homeChain, homeToken);
    }
    return new TokenRoute(
        homeChain,
        homeToken,
        arrives,
        isBridgeHeldHere.get() || isOutboxHeld.get(),
        isBridgeHeldThere.get() || isInboxHeld.get(),
        arrivalGas.get(),
        arrives.isEmpty() ? Optional.empty() : limit(here, there, arrives.get()),
        TrustWarnings.of(setHere.get(), Optional.of(setThere.get()), homeChain.equals(here.id())));
  }

  /** What stands on a chain for a token of another one. */
  static Optional<BridgeAddress> bridged(
      ReadChain at, BigInteger homeChain, BridgeAddress homeToken) throws IOException {
    String address =
        ContractViews.ask(at.contracts().bridge().bridged(homeChain, homeToken.toHex()));
    return ContractViews.isSomewhere(address)
        ? Optional.of(BridgeAddress.fromHex(address))
        : Optional.empty();
  }

  private static Optional<Limit> limit(ReadChain here, ReadChain there, BridgeAddress arrives)
      throws IOException {
    var limit = ContractViews.ask(there.contracts().bridge().limitOf(arrives.toHex(), here.id()));
    return limit.component1().signum() == 0
        ? Optional.empty()
        : Optional.of(new Limit(limit.component2(), limit.component3()));
  }
}
