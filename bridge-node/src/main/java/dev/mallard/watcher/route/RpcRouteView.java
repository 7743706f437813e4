package dev.mallard.watcher.route;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.route.ReserveTopUp;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads a token route's state and payouts for one source chain through one RPC endpoint, which it
 * opens at the first use.
 *
 * @param file supplies the chain file with that endpoint's URL, and the routes that are listed at
 *     present
 */
public record RpcRouteView(
    Chains chains, Supplier<ChainDescriptor> file, BridgeAddress address, ChainDescriptor source)
    implements RouteView {

  @Override
  public RouteView.State state() throws IOException {
    RoutePort route = route();
    if (route.custody().isEmpty()) {
      return RouteView.State.NO_ROUTE;
    }
    Optional<RouteLink> link = route.link(source.id());
    return new RouteView.State(
        link.isPresent(),
        link.isPresent()
            && open().outbox().opening(source.id()).stream()
                .anyMatch(opening -> opening.remoteOutbox().equals(source.outbox())),
        link.filter(RouteLink::isPaused).isPresent(),
        Optional.of(route.roles()),
        route.linkedChains(),
        link.isPresent() ? route.payoutCount() : 0,
        route.successor());
  }

  @Override
  public Funds funds() throws IOException {
    RoutePort route = route();
    RouteCustody custody = route.custody().orElseThrow();
    Map<RsmId, RouteLink> links = route.links();
    Map<RsmId, BridgeAddress> peers = new HashMap<>();
    links.forEach((chain, link) -> peers.put(chain, link.peer()));
    RouteLink link = links.get(source.id());
    boolean isOpen = link != null && link.stage() != RouteLink.Stage.CLOSED;
    Token token =
        new Token(
            custody, route.metadata(), Map.copyOf(peers), isOpen, route.predecessor().isPresent());
    try {
      return new Funds(
          token, Optional.of(custody.isNativeLock() ? BigInteger.ZERO : route.supply()));
    } catch (IOException unread) {
      // Return the token anyway: only the default daily allowance depends on the supply, and the
      // operator may have chosen another.
      return new Funds(token, Optional.empty());
    }
  }

  @Override
  public Optional<ReserveTopUp> topUp(BigInteger payable) throws IOException {
    RoutePort route = route();
    return route.custody().orElseThrow().mode() == RouteMode.RESERVE
            && route.balance().compareTo(payable) < 0
        ? route.topUp(route.payoutsOf(Payout.Selection.ALL))
        : Optional.empty();
  }

  @Override
  public Page read(Query query) throws IOException {
    RoutePort route = route();
    long count = route.payoutCount();
    List<Payout> waiting = new ArrayList<>();
    for (long id : query.ids()) {
      route.held(source.id(), id).ifPresent(waiting::add);
    }
    Set<Long> unchecked =
        waiting.stream()
            .filter(payout -> !query.genuine().contains(payout.cause()))
            .map(Payout::id)
            .collect(Collectors.toSet());
    Map<Long, Payout.Delivery> deliveries =
        route.deliveriesOf(source.id(), unchecked, query.lastBlock());
    return new Page(
        count,
        waiting.stream()
            .map(payout -> payout.withDelivery(Optional.ofNullable(deliveries.get(payout.id()))))
            .toList());
  }

  private Deployment open() throws IOException {
    ChainDescriptor listed = file.get();
    // Add the route, because another thread may have removed it from the list meanwhile.
    return chains.open(listed.with(listed.applications().withRoute(address)));
  }

  private RoutePort route() throws IOException {
    return open().routes().stream()
        .filter(route -> route.address().equals(address))
        .findFirst()
        .orElseThrow();
  }
}
