package dev.mallard.bridge.evm.issuer;

import static dev.mallard.bridge.family.chain.ChainNames.chainLabel;

import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.config.input.Eip55;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Decides whether a deployment may continue a route's existing contracts, and describes them. */
final class RouteOrigins {
  private RouteOrigins() {}

  /**
   * Proves and describes each contract's creation. Any account can deploy a contract, link it, and
   * then hand it to the issuer, so the user must name one whose first issuer was not the user's.
   *
   * @param account the acting account
   */
  static void verify(
      KnownChains chains,
      LinkedRoute route,
      RouteRequest request,
      BridgeAddress account,
      Consumer<String> output)
      throws IOException {
    Map<RouteEnd, Creation> creations = new HashMap<>();
    for (RouteEnd end : route.ends()) {
      Creation creation = Creation.of(end);
      creations.put(end, creation);
      describe(route, end, creation, output);
    }
    // A name covers the contracts that its links reach, but none that only link to it.
    List<RouteEnd> named = new RouteSearch(chains).around(request.namedByAddress()).ends();
    for (RouteEnd end : route.ends()) {
      Creation creation = Objects.requireNonNull(creations.get(end));
      if (!creation.firstOwner().equals(account)
          && !creation.firstOwner().equals(request.issuers().on(end.id()).orElse(account))
          && named.stream()
              .noneMatch(one -> one.id().equals(end.id()) && one.address().equals(end.address()))) {
        String address = end.address().toHex();
        throw new Refusal(
            creation.describeHandOver(end.label(), "issuer")
                + (". If you trust that account and those links, give --route " + address)
                + (". Otherwise run `mallard route unlist " + address + " --at " + end.id() + "`"));
      }
    }
  }

  private static void describe(
      LinkedRoute route, RouteEnd end, Creation creation, Consumer<String> output) {
    output.accept("The existing contract " + end.label() + " " + end.describeCustody() + ".");
    output.accept("  It was " + creation.describe("issuer") + ".");
    output.accept("  It has " + RouteEnd.describe(end.roles()) + ".");
    end.links()
        .forEach((remote, link) -> {
          RouteEnd peer = route.byChain().get(remote);
          output.accept(
              ("  It is linked with " + Eip55.checksummed(link.peer()))
                  + (" on " + chainLabel(remote) + ", ")
                  + (peer == null ? "whose token is unknown" : "which " + peer.describeCustody())
                  + ".");
        });
  }
}
