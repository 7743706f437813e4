package dev.mallard.operations.family;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.route.ReserveTopUp;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Reads a token route's contract on the chain of a {@link Deployment}. A token route is a set of
 * contracts, one on each chain, with which an issuer moves its own token without the TokenBridge.
 */
public interface RoutePort {
  BridgeAddress address();

  /**
   * Returns the route's token and how the route holds it. It is empty unless the contract has the
   * route code of a Mallard release, and uses this chain's Outbox. The other methods may be trusted
   * only if it is present.
   */
  Optional<RouteCustody> custody() throws IOException;

  /** Returns the name and symbol that the route's token reports, with the route's decimals. */
  TokenMetadata metadata() throws IOException;

  /** Returns how much of its token the contract holds. */
  BigInteger balance() throws IOException;

  /**
   * Returns how much of the token circulates on this chain, including tokens that the route has not
   * issued.
   */
  BigInteger supply() throws IOException;

  /**
   * Returns the amount of its token that the contract has paid out, minus the amount that it has
   * taken in. For a token that the route has not created, the first call reads all of the
   * contract's logs.
   */
  BigInteger issued() throws IOException;

  /**
   * Returns the amount that the issuer must pay into a token route that makes its payouts from its
   * own balance of the native token, if that balance is too low for the waiting refunds and
   * payouts; otherwise empty.
   *
   * <p>Payouts do not count while they await the route's verifier, the account that confirms that
   * they are genuine, because they may be forged in any amount. Nor do payouts that were undone
   * when the Inbox was set back after a forgery. The caller must rule out a forgery that has not
   * been undone yet.
   *
   * @param waiting all waiting payouts, of which some may have ended since
   */
  Optional<ReserveTopUp> topUp(List<Payout> waiting) throws IOException;

  RouteRoles roles() throws IOException;

  /**
   * Returns the earlier route contract that this contract replaces: the one whose token it has
   * taken over, or will take over.
   */
  Optional<BridgeAddress> predecessor() throws IOException;

  /**
   * Returns the route contract that has replaced this contract and taken over its token. A replaced
   * contract never pays again.
   */
  Optional<BridgeAddress> successor() throws IOException;

  List<RsmId> linkedChains() throws IOException;

  Optional<RouteLink> link(RsmId remote) throws IOException;

  /** Reads the route's connection to each other chain, in the order of {@link #linkedChains}. */
  default SequencedMap<RsmId, RouteLink> links() throws IOException {
    SequencedMap<RsmId, RouteLink> links = new LinkedHashMap<>();
    for (RsmId remote : linkedChains()) {
      link(remote).ifPresent(link -> links.put(remote, link));
    }
    return links;
  }

  /**
   * Returns the rate limit on the payouts and refunds that entries from a remote chain cause.
   * Returns empty if the limit's capacity is zero. The route then pays only what its verifier, an
   * account that checks transfers against their source, has confirmed.
   */
  Optional<LimitBucket> limit(RsmId remote) throws IOException;

  /**
   * Returns the waiting payouts and refunds of a selection, oldest first. Each is identified by the
   * ID of the transfer that caused it, which may be forged.
   */
  List<Payout> payoutsOf(Payout.Selection selection) throws IOException;

  /** Returns the hash of the entry that caused a waiting payout, or empty if it no longer waits. */
  Optional<Hash32> causeOf(Payout payout) throws IOException;

  /**
   * Returns the transfers to a chain that an account has sent with itself as the refund address.
   */
  List<RouteTransfer> sentBy(BridgeAddress account, RsmId destination) throws IOException;

  /**
   * Returns the newest message that tells an incoming transfer's source that this route will never
   * pay the transfer.
   */
  Optional<MessageId> lastRejection(RouteTransfer transfer) throws IOException;

  /** Returns this chain's record of a transfer from or to it. */
  RouteTransfer.Progress progress(RouteTransfer transfer) throws IOException;

  /** Returns the id of the newest payout that had to wait. Ids count from 1. */
  long payoutCount() throws IOException;

  /**
   * Reads a waiting payout, with the hash of the entry that caused it, but without the delivery of
   * that entry. Returns empty if the payout does not wait, or {@code remote} did not cause it.
   */
  Optional<Payout> held(RsmId remote, long id) throws IOException;

  /**
   * Searches the logs backwards for the deliveries that caused some payouts, and returns those that
   * it finds, by id.
   *
   * @param lastBlock where the search begins, unless the chain is shorter
   */
  Map<Long, Payout.Delivery> deliveriesOf(RsmId remote, Set<Long> ids, long lastBlock)
      throws IOException;
}
