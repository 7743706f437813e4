package dev.mallard.operations.flow.route;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The contracts of one token route, as the chain files list them. Two contracts belong to the same
 * route if each correctly names the other as its counterpart.
 *
 * @param at begins with the contract that locks the token, if there is one
 */
public record ListedRoute(List<Contract> at) {
  /**
   * A listed contract with a release's code.
   *
   * @param token as the token reports it, so that its name and symbol are untrusted
   */
  public record Contract(
      Deployment chain,
      RoutePort port,
      RouteCustody custody,
      TokenMetadata token,
      RouteRoles roles,
      Map<RsmId, RouteLink> links) {
    private static Optional<Contract> read(Deployment chain, RoutePort port) throws IOException {
      Optional<RouteCustody> custody = port.custody();
      if (custody.isEmpty()) {
        return Optional.empty();
      }
      return Optional.of(
          new Contract(chain, port, custody.get(), port.metadata(), port.roles(), port.links()));
    }

    /** Returns whether this contract takes new transfers to another contract of its route. */
    public boolean isOpenTo(Contract other) {
      RouteLink link = links.get(other.chain.id());
      return link != null && link.isOpen();
    }

    private boolean names(Contract other) {
      RouteLink link = links.get(other.chain.id());
      return link != null && link.matches(other.port.address(), other.custody);
    }

    private boolean isLinkedWith(Contract other) {
      return names(other) && other.names(this);
    }
  }

  public ListedRoute {
    at =
        at.stream()
            .sorted(Comparator.comparing(one -> one.custody.mode() != RouteMode.LOCK))
            .toList();
  }

  /**
   * Reads the routes that the chains list, concurrently. It sends no request if they list none.
   *
   * @param onFailure receives the failure of each contract that could not be read, and is left out
   */
  public static List<ListedRoute> read(List<Deployment> chains, Consumer<IOException> onFailure) {
    List<IoFuture<Optional<Contract>>> reads = new ArrayList<>();
    for (Deployment chain : chains) {
      chain.routes().forEach(port -> reads.add(IoFuture.start(() -> Contract.read(chain, port))));
    }
    List<Contract> contracts = new ArrayList<>();
    for (IoFuture<Optional<Contract>> read : reads) {
      try {
        read.get().ifPresent(contracts::add);
      } catch (IOException unreadable) {
        onFailure.accept(unreadable);
      }
    }
    return group(contracts);
  }

  private static List<ListedRoute> group(List<Contract> left) {
    List<ListedRoute> routes = new ArrayList<>();
    while (!left.isEmpty()) {
      List<Contract> members = new ArrayList<>(List.of(left.removeFirst()));
      for (int i = 0; i < members.size(); i++) {
        members.addAll(left.stream().filter(members.get(i)::isLinkedWith).toList());
        left.removeAll(members);
      }
      routes.add(new ListedRoute(members));
    }
    return routes;
  }

  /**
   * Returns the name and symbol of the route's token. Each is taken from the first of the route's
   * chains on which the token reports it.
   */
  public TokenMetadata token() {
    return at.stream().map(Contract::token).reduce(TokenMetadata.UNKNOWN, TokenMetadata::or);
  }

  /** Returns whether any of its contracts takes new transfers. */
  public boolean isOpen() {
    return at.stream().anyMatch(from -> destinations(from).stream().anyMatch(from::isOpenTo));
  }

  /**
   * Returns the route's contracts that the given one names as its counterparts, and that name it in
   * turn.
   */
  public List<Contract> destinations(Contract source) {
    return at.stream().filter(source::isLinkedWith).toList();
  }
}
