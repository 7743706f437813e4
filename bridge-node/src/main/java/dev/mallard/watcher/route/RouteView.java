package dev.mallard.watcher.route;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.route.ReserveTopUp;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a token route's state and payouts for one source chain, through one RPC endpoint. All reads
 * block.
 */
public interface RouteView {
  /**
   * The route's state for the source chain, at the newest block.
   *
   * @param isLinked whether the contract has the code of a Mallard release, and is connected to the
   *     source
   * @param namesOutbox whether this chain's bridge names the same remote Outbox as the source's
   *     chain file
   * @param payouts the id of the route's newest payout, from any chain
   * @param successor the contract to which this one has handed its token
   */
  record State(
      boolean isLinked,
      boolean namesOutbox,
      boolean isPaused,
      Optional<RouteRoles> roles,
      List<RsmId> linkedChains,
      long payouts,
      Optional<BridgeAddress> successor) {
    static final State NO_ROUTE =
        new State(false, false, false, Optional.empty(), List.of(), 0, Optional.empty());
  }

  /**
   * A request for the payouts with these ids.
   *
   * @param genuine the hashes of the entries that are known to be genuine, whose deliveries need
   *     not be looked up
   * @param lastBlock a block that has all of these payouts
   */
  record Query(List<Long> ids, Set<Hash32> genuine, long lastBlock) {}

  /**
   * The response to a {@link Query}: those requested payouts that still wait. The endpoint knows no
   * payout id above {@code count}.
   */
  record Page(long count, List<Payout> waiting) {}

  /**
   * The token of a route's contract, and that contract's counterparts on other chains.
   *
   * @param isOpen whether the contract's connection to the source chain has been opened
   * @param isSuccessor whether the contract names a predecessor
   */
  record Token(
      RouteCustody custody,
      TokenMetadata metadata,
      Map<RsmId, BridgeAddress> peers,
      boolean isOpen,
      boolean isSuccessor) {}

  /**
   * A token, and its supply on this chain.
   *
   * @param supply zero if the contract locks the chain's native token; empty if it cannot be read
   */
  record Funds(Token token, Optional<BigInteger> supply) {}

  State state() throws IOException;

  /**
   * Reads the contract's token and supply. Call it only if {@link #state} shows that the contract
   * is connected to the source.
   */
  Funds funds() throws IOException;

  /**
   * Returns the payment that a token route needs if it pays out the native token, and holds too
   * little of it for the waiting refunds and payouts. If the route's balance covers {@code
   * payable}, it returns empty without calling {@link RoutePort#topUp}, which reads logs.
   */
  Optional<ReserveTopUp> topUp(BigInteger payable) throws IOException;

  Page read(Query query) throws IOException;

  /** One RPC endpoint of the source. */
  interface Source {
    /**
     * Checks whether the source has sent the entries that caused the payouts, with {@link
     * SourceCheck#checkCauses}.
     */
    Map<Payout, SourceCheck.Outcome> check(List<Payout> payouts) throws IOException;
  }
}
