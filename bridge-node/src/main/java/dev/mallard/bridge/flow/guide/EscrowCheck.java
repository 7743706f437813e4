package dev.mallard.bridge.flow.guide;

import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.model.guide.Quote.Warning;
import dev.mallard.bridge.family.model.token.LocalToken;
import dev.mallard.bridge.family.model.token.TokenId;
import dev.mallard.bridge.flow.route.RoutePair;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Checks that a deposit would not join an escrow that lacks tokens, from which earlier holders
 * could take it. Unlike an audit, it reads no logs, so amounts in flight can hide a smaller
 * shortfall.
 *
 * @param token the token's address on the source
 * @param route the route's address on the source; empty for the TokenBridge
 */
record EscrowCheck(
    Deployment source, Deployment destination, BridgeAddress token, Optional<BridgeAddress> route) {
  /** Returns the refusal of a deposit, if the escrow is short. */
  Optional<Warning> run() throws IOException {
    if (!(route.isPresent() ? isLockShort(route.get()) : isBridgeShort())) {
      return Optional.empty();
    }
    return Optional.of(
        Warning.risk(
            Warning.ESCROW_SHORT,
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

  /** A route keeps no account of its lock, so the lock is compared with what it must back. */
  private boolean isLockShort(BridgeAddress address) throws IOException {
    Optional<RoutePair> pair = RoutePair.at(address, source, destination);
    if (pair.isEmpty() || !pair.get().destination().link().isLocking()) {
      return false;
    }
    RoutePair.End lock = pair.get().source();
    RoutePair.End other = pair.get().destination();
    return exceeds(
        () ->
            other
                .route()
                .issued()
                .multiply(BigInteger.TEN.pow(lock.custody().decimals()))
                .divide(BigInteger.TEN.pow(other.custody().decimals())),
        lock.route()::balance);
  }

  /**
   * A payout between the first two reads would look like a shortfall, so the debt is read again.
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
