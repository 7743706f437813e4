package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the contracts that earlier runs have deployed for a requested route.
 *
 * @param key the acting account
 */
record RouteAdoption(
    KnownChains chains, RouteSearch search, List<WantedEnd> wanted, AccountKey key) {
  static final String SECOND_ROUTE = "second-route";

  /**
   * Returns the contracts that the user has named, and the existing contracts that are to be reused
   * for the route. It picks one at a time, because the contracts that each one is linked with can
   * decide the next pick.
   *
   * @param allowsSecond whether another issuer may have a listed route for the token
   */
  List<RouteEnd> adopt(List<RouteEnd> named, boolean allowsSecond) throws IOException {
    Map<RsmId, List<RouteEnd>> candidates = new LinkedHashMap<>();
    for (WantedEnd end : wanted) {
      candidates.put(end.chain(), candidates(end, allowsSecond || !named.isEmpty()));
    }
    dropThoseOfOtherRoutes(candidates);
    List<RouteEnd> ends = new ArrayList<>(named);
    for (Optional<RouteEnd> next = choose(candidates, search.around(ends));
        next.isPresent();
        next = choose(candidates, search.around(ends))) {
      ends.add(next.get());
    }
    return ends;
  }

  /**
   * Returns the issuer's contracts for a token that are listed, or that an interrupted run created.
   */
  private List<RouteEnd> candidates(WantedEnd end, boolean allowsSecond) throws IOException {
    Set<BridgeAddress> addresses =
        new LinkedHashSet<>(chains.file(end.chain()).applications().routes());
    SetupSteps.createdEarlier(chains.wallet(end.chain(), key)).ifPresent(addresses::add);
    List<RouteEnd> own = new ArrayList<>();
    List<RouteEnd> others = new ArrayList<>();
    for (BridgeAddress address : addresses) {
      search
          .read(end.chain(), address)
          .filter(end::hasCustodyOf)
          .ifPresent(
              one -> (one.roles().issuer().equals(end.roles().issuer()) ? own : others).add(one));
    }
    boolean isNew = own.isEmpty() && end.holdsExistingToken();
    if (isNew && !others.isEmpty() && !allowsSecond) {
      throw new Refusal(
          ("the listed route " + others.getFirst().label() + " has the same token, and the issuer ")
              + Eip55.checksummed(others.getFirst().roles().issuer())
              + ". To continue that route, give its issuer with --issuer. To deploy another, add"
              + (" --accept " + SECOND_ROUTE));
    }
    // A contract that has handed its token to a successor, or still awaits it from a predecessor,
    // is not reusable. It stays a candidate only if the request is for an existing token, and the
    // issuer has no contract in service for that token. The command then finds the contract's
    // route, and refuses to continue it.
    if (!end.holdsExistingToken() || own.stream().anyMatch(RouteEnd::isInService)) {
      own.removeIf(one -> !one.isInService());
    }
    return own;
  }

  /**
   * Drops a candidate that is not linked yet if a contract of another listed route names it. This
   * applies to contracts that create their own token or pay from a native-token reserve. Their
   * settings are the same in many routes, and so do not show which route they belong to.
   */
  private void dropThoseOfOtherRoutes(Map<RsmId, List<RouteEnd>> candidates) {
    List<RouteEnd> all = candidates.values().stream().flatMap(List::stream).toList();
    Predicate<RouteEnd> isTaken =
        end ->
            search.listed().routes().stream()
                .flatMap(route -> route.ends().stream())
                .anyMatch(other -> !all.contains(other) && other.names(end));
    for (WantedEnd end : wanted) {
      if (!end.holdsExistingToken()) {
        Objects.requireNonNull(candidates.get(end.chain()))
            .removeIf(one -> !search.hasPeer(one) && isTaken.test(one));
      }
    }
  }

  /**
   * Picks the next contract to reuse. The first choice is a contract that is linked with the route
   * found so far. While the route has no contract yet, the next is a linked contract that holds the
   * requested existing token. Otherwise only a contract that is not linked can join.
   */
  private Optional<RouteEnd> choose(Map<RsmId, List<RouteEnd>> candidates, LinkedRoute route)
      throws Refusal {
    List<RouteEnd> open =
        candidates.values().stream()
            .flatMap(List::stream)
            .filter(end -> route.addressOn(end.id()).isEmpty())
            .toList();
    Optional<RouteEnd> linked =
        open.stream().filter(end -> route.ends().stream().anyMatch(end::names)).findFirst();
    if (linked.isPresent()) {
      return linked;
    }
    for (WantedEnd end : wanted) {
      List<RouteEnd> used =
          open.stream().filter(one -> one.id().equals(end.chain()) && search.hasPeer(one)).toList();
      if (end.holdsExistingToken() && route.ends().isEmpty() && !used.isEmpty()) {
        if (used.size() > 1) {
          throw new Refusal(
              "the file of "
                  + chainLabel(end.chain())
                  + " lists several of the issuer's routes for this token: choose one with --route ADDRESS");
        }
        return Optional.of(used.getFirst());
      }
    }
    return open.stream().filter(end -> !search.hasPeer(end)).findFirst();
  }
}
