package dev.mallard.operations.flow.node;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.Finding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Checks the token routes that a node's chain file lists, whose messages it shows as transfers. */
public final class ListingCheck {
  private ListingCheck() {}

  /** Returns one finding for the chain's routes. If it lists none, sends no request. */
  public static List<Finding> check(Deployment chain) throws IOException {
    List<RoutePort> routes = chain.routes();
    List<String> others = new ArrayList<>();
    for (RoutePort route : routes) {
      if (route.custody().isEmpty()) {
        others.add(route.address().toHex());
      }
    }
    String part = "routes " + chain.id();
    if (others.isEmpty()) {
      return routes.isEmpty()
          ? List.of()
          : List.of(Finding.ok(Finding.Code.ROUTES, part, "listed and genuine: " + routes.size()));
    }
    return List.of(
        Finding.error(
            Finding.Code.ROUTES,
            part,
            "the file of chain "
                + chain.id()
                + " lists contracts that are no release's token route on its Outbox: "
                + String.join(", ", others),
            "remove them from `routes` in that file, or upgrade Mallard if they are newer; then run `mallard reload`"));
  }
}
