package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds token routes by following each contract's {@link RouteLink}s to its counterparts on other
 * chains. It reads each contract once. Not thread-safe.
 */
public final class RouteSearch {
  private final KnownChains chains;
  private final Map<Location, Optional<RouteEnd>> known = new HashMap<>();

  private record Location(RsmId chain, BridgeAddress address) {}

  /**
   * The routes of the chain files.
   *
   * @param errors a sentence for each listed address that is no route, or could not be read
   */
  public record Listed(List<LinkedRoute> routes, List<String> errors) {}

  public RouteSearch(KnownChains chains) {
    this.chains = chains;
  }

  /** Returns the route's contract at an address, or empty if that has other code. */
  public Optional<RouteEnd> read(RsmId chain, BridgeAddress address) throws IOException {
    Location location = new Location(chain, address);
    Optional<RouteEnd> end = known.get(location);
    if (end == null) {
      end = RouteEnd.read(chains.open(chain), address);
      known.put(location, end);
    }
    return end;
  }

  /** Returns the listed routes. An unreachable chain does not hide the contracts on the others. */
  public Listed listed() {
    List<List<RouteEnd>> groups = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    for (ChainFile file : chains.files()) {
      for (BridgeAddress address : file.applications().routes()) {
        try {
          Optional<RouteEnd> end = read(file.id(), address);
          if (end.isPresent()) {
            add(groups, end.get());
          } else {
            errors.add(
                describeForeign(file.id(), address)
                    + ": remove it with `mallard route unlist "
                    + address.toHex()
                    + "`");
          }
        } catch (IOException failure) {
          errors.add(describeFailure(file.id(), failure));
        }
      }
    }
    return new Listed(
        groups.stream().map(this::around).toList(), errors.stream().distinct().toList());
  }

  /** Puts a contract into one group with all earlier ones that belong to its route. */
  private void add(List<List<RouteEnd>> groups, RouteEnd end) {
    LinkedRoute own = around(List.of(end));
    List<RouteEnd> merged = new ArrayList<>();
    int position = groups.size();
    for (int i = groups.size() - 1; i >= 0; i--) {
      if (isSameRoute(own, around(groups.get(i)))) {
        merged.addAll(0, groups.remove(i));
        position = i;
      }
    }
    merged.add(end);
    groups.add(position, merged);
  }

  private static boolean isSameRoute(LinkedRoute one, LinkedRoute other) {
    List<RsmId> shared = one.chains().stream().filter(other.chains()::contains).toList();
    return !shared.isEmpty()
        && shared.stream().allMatch(chain -> one.addressOn(chain).equals(other.addressOn(chain)));
  }

  /**
   * Returns the route that the given contracts belong to. It consists of them and, on the other
   * chains, of the contracts that their {@link RouteLink}s lead to.
   */
  public LinkedRoute around(List<RouteEnd> first) {
    SequencedMap<RsmId, RouteEnd> ends = new LinkedHashMap<>();
    Map<RsmId, LinkedRoute.Unread> unread = new LinkedHashMap<>();
    first.forEach(end -> ends.putIfAbsent(end.id(), end));
    Set<StreamId> correctable = new LinkedHashSet<>();
    Deque<RouteEnd> pending = new ArrayDeque<>(ends.values());
    while (!pending.isEmpty()) {
      RouteEnd end = pending.removeFirst();
      end.links()
          .forEach((remote, link) -> {
            if (!ends.containsKey(remote) && isAstray(end, remote, link)) {
              correctable.add(new StreamId(end.id(), remote));
            } else if (!ends.containsKey(remote) && !unread.containsKey(remote)) {
              follow(remote, link.peer(), unread)
                  .ifPresent(peer -> {
                    ends.put(remote, peer);
                    pending.add(peer);
                  });
            }
          });
    }
    for (RouteEnd end : ends.values()) {
      for (RouteEnd peer : ends.values()) {
        if (end.describes(peer)) {
          correctable.remove(new StreamId(end.id(), peer.id()));
        } else if (isReplaceable(end, peer.id())) {
          correctable.add(new StreamId(end.id(), peer.id()));
        }
      }
    }
    return new LinkedRoute(ends, unread, correctable);
  }

  /** Returns whether a contract is linked with at least one other contract of its own route. */
  boolean hasPeer(RouteEnd end) {
    return end.links().entrySet().stream()
        .anyMatch(one -> !isAstray(end, one.getKey(), one.getValue()));
  }

  /**
   * Returns whether a {@link RouteLink} that has carried no transfer names a contract outside its
   * route. That is so if the named address is no token route. It is also so if the named contract
   * does not link back to {@code end}, and one of two things holds: it is paired with another
   * contract on the chain of {@code end}, or a different listed contract on its chain links back.
   */
  private boolean isAstray(RouteEnd end, RsmId remote, RouteLink link) {
    if (link.isPermanent()) {
      return false;
    }
    try {
      Optional<RouteEnd> named = read(remote, link.peer());
      if (named.isEmpty() || named.get().names(end)) {
        return named.isEmpty();
      }
      RouteLink back = named.get().links().get(end.id());
      if (back != null && names(end.id(), back.peer(), named.get())) {
        return true;
      }
      for (BridgeAddress listed : chains.file(remote).applications().routes()) {
        if (names(remote, listed, end)) {
          return true;
        }
      }
      return false;
    } catch (IOException unknown) {
      return false; // An unread chain proves nothing.
    }
  }

  private boolean names(RsmId chain, BridgeAddress address, RouteEnd other) throws IOException {
    return read(chain, address).filter(one -> one.names(other)).isPresent();
  }

  /**
   * Returns whether a contract's {@link RouteLink} to a chain may be replaced. It must stay if it
   * is permanent, or if the contract that it names has sent a transfer here, because that transfer
   * can be refunded only over this link.
   */
  private boolean isReplaceable(RouteEnd end, RsmId remote) {
    RouteLink link = end.links().get(remote);
    if (link == null || link.isPermanent()) {
      return false;
    }
    try {
      Optional<RouteEnd> named = read(remote, link.peer());
      return named.isEmpty() || !named.get().hasSentTo(end);
    } catch (IOException unknown) {
      return false; // It may have sent one.
    }
  }

  private Optional<RouteEnd> follow(
      RsmId chain, BridgeAddress peer, Map<RsmId, LinkedRoute.Unread> unread) {
    String reason;
    boolean isForeign = false;
    try {
      Optional<RouteEnd> end = read(chain, peer);
      if (end.isPresent()) {
        return end;
      }
      isForeign = true;
      reason = "the linked " + describeForeign(chain, peer);
    } catch (IOException failure) {
      reason =
          chains.has(chain)
              ? describeFailure(chain, failure)
              : "the route is also linked with "
                  + Eip55.checksummed(peer)
                  + " on chain "
                  + chain
                  + ", which was not verified: give that chain's file";
    }
    unread.put(chain, new LinkedRoute.Unread(peer, !chains.has(chain), isForeign, reason));
    return Optional.empty();
  }

  static String describeForeign(RsmId chain, BridgeAddress address) {
    return Eip55.checksummed(address)
        + " on "
        + chainLabel(chain)
        + " is not a release's token route for that chain's Outbox";
  }

  static String describeFailure(RsmId chain, IOException failure) {
    return chainLabel(chain) + " could not be read: " + failure.getMessage();
  }

  /** Fails unless a route is proven genuine, is complete, and links only connected chains. */
  public void requireListable(LinkedRoute route, Consumer<String> warnings) throws IOException {
    // A replaced route may be listed beside its successor, for the history of its transfers.
    boolean isSuccessorListed =
        !route.successors().isEmpty()
            && new RouteSearch(chains).listed().routes().stream().anyMatch(route::isReplacedBy);
    Optional<String> flaw =
        Stream.of(
                route.unproven(warnings),
                isSuccessorListed ? List.<String>of() : route.successors(),
                route.errors(),
                route.missingLinks())
            .flatMap(List::stream)
            .findFirst();
    if (flaw.isPresent()) {
      throw new Refusal("the route was not listed: " + flaw.get());
    }
    for (RouteEnd end : route.ends()) {
      for (RsmId remote : end.links().keySet()) {
        if (chains.has(remote) && !chains.verifyConnection(end.id(), remote)) {
          throw new Refusal(
              "the route was not listed: "
                  + chainLabel(end.id())
                  + " and "
                  + chainLabel(remote)
                  + " are not connected");
        }
      }
    }
  }

  /** Returns the contracts that belong to the same route as the one at an address, by chain. */
  public Map<RsmId, BridgeAddress> linkedWith(
      RsmId chain, BridgeAddress address, Consumer<String> warnings) throws IOException {
    Map<RsmId, BridgeAddress> linked = new LinkedHashMap<>();
    read(chain, address)
        .ifPresent(end -> {
          LinkedRoute route = around(List.of(end));
          // A faulty route can name another route's contract. That contract is left out, so that
          // the caller does not treat it as part of this route.
          route.ends().stream()
              .filter(peer -> around(List.of(peer)).ends().contains(end) || peer.links().isEmpty())
              .forEach(peer -> linked.put(peer.id(), peer.address()));
          route.unread().values().forEach(unread -> warnings.accept(unread.reason()));
        });
    return linked;
  }
}
