package dev.mallard.operations.family;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.claim.RefusedPayout;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.Wrapping;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Plans one key's calls of the TokenBridge, and sends nothing. */
public interface TokenPlanner {

  /**
   * Plans the administrator's registration of a remote chain's TokenBridge. The plan also ensures
   * that transfers to it are executed with at least {@code arrivalGas}: from the first transfer on,
   * and even if that TokenBridge is registered already.
   */
  Plan bindPeer(RsmId remote, BridgeAddress bridge, long arrivalGas, String description)
      throws IOException;

  /** Returns the call that sets the gas of each transfer to a chain. */
  Change setArrivalGas(RsmId destination, ArrivalTarget target) throws IOException;

  /** Returns the call that creates a wrapped token. */
  Change registerWrapped(TokenId token, Wrapping wrapping, String description) throws IOException;

  /**
   * Returns the call that allows deposits of an original token. The remote chain's name is appended
   * to the description, unless the call allows deposits to all chains.
   */
  Change allowDeposits(BridgeAddress token, RsmId remote, String description) throws IOException;

  /** Returns the call that sets the rate limit on a registered token's transfers from a chain. */
  Change setLimit(LocalToken token, RsmId from, Rate rate, String description) throws IOException;

  /**
   * Returns the call that sets the first rate limit of a token, which need not be registered yet.
   * It counts as done while the token has any limit. If the rate means no limit, the call also
   * counts as done once the chain has recorded that choice.
   *
   * @param form the form that the token has or will have on this chain
   * @param registration this planner's call that registers the token
   */
  Change setFirstLimit(
      TokenId token, RsmId from, Wrapping form, Change registration, Rate rate, String description)
      throws IOException;

  /**
   * Returns the payment that buys enough storage for {@code free} more transfers from a chain to
   * wait here as delayed payouts. Returns empty if this chain does not limit their number. See
   * {@link TokenBridgePort#freeSlots}.
   */
  default Optional<Change> provideSlots(RsmId from, long free) throws IOException {
    return Optional.empty();
  }

  /** Returns the plan that lets the account hold a token. It has no step if none is needed. */
  Plan optIn(BridgeAddress token) throws IOException;

  /**
   * Returns why this account cannot release a payout now.
   *
   * @param to the account to which the owner redirects the payout
   */
  Optional<String> releaseObstacle(Payout payout, Optional<String> to) throws IOException;

  /**
   * Plans to release delayed payouts, of the TokenBridge or of token routes. The caller must have
   * checked with {@link #releaseObstacle} that each can be released now.
   */
  Plan release(List<Payout> payouts, Optional<String> to) throws IOException;

  /**
   * Returns why releasing a delayed payout that the user has not explicitly selected would cost
   * this account too much. The caller must have checked with {@link #releaseObstacle} that it can
   * be released now.
   */
  default Optional<String> costObstacle(Payout payout) throws IOException {
    return Optional.empty();
  }

  /**
   * Plans to release delayed payouts that the user has not explicitly selected. Unlike in {@link
   * #release}, a step is skipped if it turns out to cost more than the family allows for an
   * unselected payout.
   */
  default Plan releaseUnselected(List<Payout> payouts) throws IOException {
    return release(payouts, Optional.empty());
  }

  /**
   * Plans to record permanently that a token route will not pay a transfer to this chain. The
   * transfer's source then refunds it.
   *
   * @throws Refusal if this account cannot make the call
   */
  default Plan reject(BridgeAddress route, RouteTransfer transfer) throws IOException {
    throw new Refusal("this chain has no token routes");
  }

  /**
   * Returns how this account can cancel a token route's payout that is due, but that the token or
   * the recipient refuses. Returns empty for any other payout, and if this account may not cancel
   * it.
   */
  default Optional<RefusedPayout> cancelRefused(Payout payout) throws IOException {
    return Optional.empty();
  }

  /** Plans the administrator's cancellation of the payout with the given {@link Payout#name}. */
  Plan cancelPayout(String name) throws IOException;

  /**
   * Finds a transfer that this account has sent, in the TokenBridge's records and without reading
   * its entry. Returns empty if the TokenBridge keeps no records.
   */
  default Optional<TransferEntry> ownTransfer(MessageId id) throws IOException {
    return Optional.empty();
  }

  /**
   * Plans the administrator's call that suspends the payouts from a chain for up to 7 days, even if
   * no pause is running. A chain with a validators' council does not use this method: there, {@code
   * TokenBridge.prolongPause} is an ordinary administrative call.
   *
   * @throws IOException if the chain would refuse the call
   */
  default Plan holdPayouts(RsmId remote) throws IOException {
    throw new IOException("this chain holds payouts only by prolonging a pause");
  }
}
