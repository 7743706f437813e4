package dev.mallard.operations.flow.guide;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.GasPoolPort;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.flow.route.GasPoolPair;
import dev.mallard.operations.flow.route.ListedRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The token routes and gas pools that chain files list, and that have a release's code.
 *
 * @param failures one for each contract that could not be read, and is left out
 */
public record RouteDirectory(
    List<ListedRoute> routes, List<BridgeDirectory.GasPool> gasPools, List<IOException> failures) {
  /** Reads the contracts concurrently. It sends no request if the chains list none. */
  public static RouteDirectory read(List<Deployment> chains) {
    List<IOException> failures = new CopyOnWriteArrayList<>();
    List<IoFuture<Optional<BridgeDirectory.GasPool>>> reads = new ArrayList<>();
    for (Deployment chain : chains) {
      for (GasPoolPort pool : chain.gasPools()) {
        reads.add(IoFuture.start(() -> describe(pool, chain, chains, failures)));
      }
    }
    List<ListedRoute> routes = ListedRoute.read(chains, failures::add);
    List<BridgeDirectory.GasPool> pools = new ArrayList<>();
    for (var read : reads) {
      try {
        read.get().ifPresent(pools::add);
      } catch (IOException unreadable) {
        failures.add(unreadable);
      }
    }
    return new RouteDirectory(routes, pools, failures);
  }

  private static Optional<BridgeDirectory.GasPool> describe(
      GasPoolPort pool, Deployment chain, List<Deployment> chains, List<IOException> failures)
      throws IOException {
    if (!pool.isGenuine()) {
      return Optional.empty();
    }
    BridgeAddress sponsor = pool.sponsor();
    List<RsmId> destinations = new ArrayList<>();
    for (Deployment other : chains) {
      try {
        if (!other.id().equals(chain.id()) && GasPoolPair.of(pool, chain, other).isPresent()) {
          destinations.add(other.id());
        }
      } catch (IOException unreadable) {
        failures.add(unreadable);
      }
    }
    return Optional.of(
        new BridgeDirectory.GasPool(chain.id(), pool.address(), sponsor, destinations));
  }

  /** Returns the routes as {@code /v1/deployment} shows them, the open ones first. */
  public List<BridgeDirectory.Route> describeRoutes() {
    return routes.stream()
        .sorted(Comparator.comparing(route -> !route.isOpen()))
        .map(route ->
            new BridgeDirectory.Route(
                route.token().symbol(),
                route.token().name(),
                route.at().stream().map(contract -> end(route, contract)).toList()))
        .toList();
  }

  private static BridgeDirectory.RouteEnd end(ListedRoute route, ListedRoute.Contract contract) {
    RouteCustody custody = contract.custody();
    List<ListedRoute.Contract> peers = route.destinations(contract);
    return new BridgeDirectory.RouteEnd(
        contract.chain().id(),
        contract.port().address(),
        custody.token(),
        custody.decimals(),
        custody.mode().word(),
        custody.needsApproval(),
        contract.roles().issuer(),
        contract.roles().guardian(),
        contract.roles().verifier(),
        peers.stream().map(other -> other.chain().id()).toList(),
        peers.stream()
            .filter(other -> !contract.isOpenTo(other))
            .map(other -> other.chain().id())
            .toList());
  }
}
