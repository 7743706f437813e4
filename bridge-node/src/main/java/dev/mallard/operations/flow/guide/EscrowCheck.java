package dev.mallard.operations.flow.guide;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.flow.route.RoutePair;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a deposit would not join an escrow that lacks tokens, from which earlier holders
 * could take it. Unlike an audit, it does not count amounts in flight, which can hide a smaller
 * shortfall.
 *
 * @param chains opens any chain of a route, or returns empty if it has no file
 * @param token the token's address on the source
 * @param route the route's address on the source; empty for the TokenBridge
 */
record EscrowCheck(
    Deployment source,
    Deployment destination,
    IoFunction<RsmId, Optional<Deployment>> chains,
    BridgeAddress token,
    Optional<BridgeAddress> route) {
  /**
   * Returns a finding that refuses the deposit if the escrow holds less of the token than it owes;
   * otherwise empty.
   */
  Optional<Finding> run() throws IOException {
    if (!(route.isPresent() ? isLockShort(route.get()) : isBridgeShort())) {
      return Optional.empty();
    }
    return Optional.of(
        QuoteCode.ESCROW_SHORT.risk(
            ("The escrow on " + source.label())
                + " has less of this token than it owes, so earlier holders could take your deposit.",
            "Do not deposit it; `mallard audit` shows the shortfall."));
  }

  private boolean isBridgeShort() throws IOException {
    var bridge = source.tokenBridge();
    return bridge.shortfall(token).signum() > 0
        || exceeds(this::wrappedSupply, () -> bridge.escrowed(token, destination.id()));
  }

  /** Returns the wrapped tokens that can still be returned, in the unit of the original. */
  private BigInteger wrappedSupply() throws IOException {
    var bridge = destination.tokenBridge();
    LocalToken wrapped =
        bridge
            .findForPayout(new TokenId(source.id(), token))
            .orElseThrow(() -> new IOException("the wrapped token is not registered"));
    return bridge
        .inspect(wrapped.address())
        .supply()
        .orElseThrow(() -> new IOException("the wrapped token reports no supply"))
        .circulating()
        .subtract(bridge.abandoned(wrapped.address()))
        .multiply(BigInteger.TEN.pow(wrapped.droppedDecimals()));
  }

  /**
   * Returns whether a token route's contract has locked fewer tokens than it must back on its other
   * chains. The route keeps no total of what it owes, so its balance is compared with the tokens on
   * those chains.
   */
  private boolean isLockShort(BridgeAddress address) throws IOException {
    Optional<RoutePair> pair = RoutePair.at(address, source, destination);
    if (pair.isEmpty() || !pair.get().destination().link().isLocking()) {
      return false;
    }
    RoutePair.End lock = pair.get().source();
    List<RoutePair.End> others = new ArrayList<>(List.of(pair.get().destination()));
    List<RsmId> linked = lock.route().linkedChains();
    for (RsmId chain : linked) {
      if (!chain.equals(destination.id())) {
        readableEnd(address, chain).ifPresent(others::add);
      }
    }
    int decimals = lock.custody().decimals();
    ReadLimit.Read<BigInteger> funds = lock.route()::balance;
    // If the locked tokens cover the other chains' whole supply, the logs need not be searched for
    // the part of that supply that the route has issued.
    return (exceeds(() -> total(others, RoutePort::supply, decimals), funds)
            && exceeds(() -> total(others, RoutePort::issued, decimals), funds))
        || (others.size() < linked.size() && exceeds(() -> lock.route().issued().negate(), funds));
  }

  /**
   * Returns the route's contract on a third chain, or empty if it cannot be read. Such an outage
   * must not close the route, so the caller then relies on the locking contract's own logs.
   */
  private Optional<RoutePair.End> readableEnd(BridgeAddress lock, RsmId chain) {
    try {
      Optional<Deployment> third = chains.apply(chain);
      return third.isEmpty()
          ? Optional.empty()
          : RoutePair.at(lock, source, third.get()).map(RoutePair::destination);
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  private static BigInteger total(
      List<RoutePair.End> ends, IoFunction<RoutePort, BigInteger> amount, int decimals)
      throws IOException {
    BigInteger total = BigInteger.ZERO;
    for (RoutePair.End end : ends) {
      total =
          total.add(
              amount
                  .apply(end.route())
                  .multiply(BigInteger.TEN.pow(decimals))
                  .divide(BigInteger.TEN.pow(end.custody().decimals())));
    }
    return total;
  }

  /**
   * Returns whether the amount owed exceeds the funds. A payout between the two reads lowers the
   * funds after the debt was read, and would look like a shortfall. If the debt seems higher, it is
   * therefore read again.
   */
  private static boolean exceeds(ReadLimit.Read<BigInteger> debt, ReadLimit.Read<BigInteger> funds)
      throws IOException {
    BigInteger owed = debt.run();
    if (owed.signum() == 0) {
      return false;
    }
    BigInteger held = funds.run();
    return owed.compareTo(held) > 0 && debt.run().compareTo(held) > 0;
  }
}
