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

/** A route's link with one source, as one RPC endpoint serves it. All reads block. */
public interface RouteView {
  /**
   * The link at the newest block.
   *
   * @param isLinked whether the contract has a release's code, and links the source
   * @param namesOutbox whether the connection names the Outbox in the source's file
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
   * A request for payouts.
   *
   * @param genuine the causes that are known to be genuine, whose deliveries are not needed
   * @param lastBlock a block that has all of these payouts
   */
  record Query(List<Long> ids, Set<Hash32> genuine, long lastBlock) {}

  /** Those requested payouts that wait. The endpoint knows no id above {@code count}. */
  record Page(long count, List<Payout> waiting) {}

  /**
   * A contract's token, and the contracts that it links.
   *
   * @param isOpen whether the link with the source has been opened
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
   * @param supply zero for a native lock; empty if it cannot be read
   */
  record Funds(Token token, Optional<BigInteger> supply) {}

  State state() throws IOException;

  /** Reads the funds of a contract whose {@link #state} is linked. */
  Funds funds() throws IOException;

  /** Runs {@link RoutePort#topUp}, which needs the logs, unless the balance covers an amount. */
  Optional<ReserveTopUp> topUp(BigInteger payable) throws IOException;

  Page read(Query query) throws IOException;

  /** One RPC endpoint of the source. */
  interface Source {
    /** Runs {@link SourceCheck#checkCauses}. */
    Map<Payout, SourceCheck.Outcome> check(List<Payout> payouts) throws IOException;
  }
}
