package dev.mallard.operations.flow.route;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A token route's contracts on two chains. Both are listed in their chain files, have the code of a
 * Mallard release, and correctly name each other as their counterpart.
 */
public record RoutePair(End source, End destination) {
  /** One of the route's two contracts, with its settings for the other chain. */
  public record End(Deployment chain, RoutePort route, RouteCustody custody, RouteLink link) {
    private static List<End> all(Deployment chain, Deployment other) throws IOException {
      return other.routes().isEmpty() ? List.of() : all(chain, other.id());
    }

    private static List<End> all(Deployment chain, RsmId other) throws IOException {
      List<End> ends = new ArrayList<>();
      for (RoutePort route : chain.routes()) {
        Optional<RouteCustody> custody = route.custody();
        if (custody.isPresent()) {
          route.link(other).ifPresent(link -> ends.add(new End(chain, route, custody.get(), link)));
        }
      }
      return ends;
    }

    private boolean isLinkedWith(End other) {
      return link.matches(other.route.address(), other.custody);
    }
  }

  /** Returns the routes between two chains. It sends no request unless both files list a route. */
  public static List<RoutePair> between(Deployment source, Deployment destination)
      throws IOException {
    List<End> arrivals = End.all(destination, source);
    List<RoutePair> pairs = new ArrayList<>();
    for (End from : End.all(source, destination)) {
      arrivals.stream()
          .filter(to -> from.isLinkedWith(to) && to.isLinkedWith(from))
          .forEach(to -> pairs.add(new RoutePair(from, to)));
    }
    return pairs;
  }

  /**
   * Returns the source's route contracts that lead to a chain which cannot be read. A contract is
   * included only if that chain's file lists its counterpart.
   */
  public static List<End> towards(Deployment source, ChainDescriptor destination)
      throws IOException {
    List<BridgeAddress> listed = destination.applications().routes();
    return listed.isEmpty()
        ? List.of()
        : End.all(source, destination.id()).stream()
            .filter(end -> listed.contains(end.link.peer()))
            .toList();
  }

  /** Returns the pair whose contract on the source has the given address. */
  public static Optional<RoutePair> at(
      BridgeAddress route, Deployment source, Deployment destination) throws IOException {
    return between(source, destination).stream()
        .filter(pair -> pair.source.route.address().equals(route))
        .findFirst();
  }

  /**
   * Returns the pair of a route that has sent a transfer.
   *
   * @param name how the refusal names the route
   * @throws Refusal if the route cannot be followed to the destination
   */
  public static RoutePair require(
      BridgeAddress route, String name, Deployment source, Deployment destination)
      throws IOException {
    return at(route, source, destination)
        .orElseThrow(() ->
            new Refusal(
                (name + " is not listed in the file of " + destination.label())
                    + ", or not linked there: see `mallard route status`"));
  }

  /**
   * Returns whether a token route's rate limit would refuse to pay this amount, with the error
   * {@code AboveLimit}. That applies only to a route without a verifier, the account that can
   * confirm larger payouts.
   */
  public static boolean isAboveLimit(Optional<LimitBucket> limit, BigInteger amount) {
    return amount.signum() > 0 && limit.map(bucket -> bucket.hasLongestDelay(amount)).orElse(true);
  }

  /** Returns whether the source's rate limit would let a refund of an amount fail now. */
  public boolean refusesRefund(BigInteger amount) throws IOException {
    return source.route.roles().verifier().isEmpty()
        && isAboveLimit(source.route.limit(destination.chain.id()), amount);
  }

  /**
   * Returns whether a transfer counts as a deposit, which is checked more strictly before it is
   * sent. Every transfer does, except a return of tokens to the chain that locks them, which
   * holders may always try.
   */
  public boolean isDeposit() {
    return !source.link.isLocking();
  }
}
