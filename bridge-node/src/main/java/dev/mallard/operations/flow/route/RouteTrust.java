package dev.mallard.operations.flow.route;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Says whom the holders of a route's token trust. */
public final class RouteTrust {
  private final IoFunction<RsmId, Optional<Deployment>> chains;
  private final Set<RoutePort> visited = new HashSet<>();

  private RouteTrust(IoFunction<RsmId, Optional<Deployment>> chains) {
    this.chains = chains;
  }

  /**
   * Returns a sentence that says whom the holders trust, given some of a token route's contracts.
   * The route's contract on another chain counts as having no verifier if it is unlisted or
   * unreadable.
   *
   * @param chains opens a chain, or returns empty if it has no file
   */
  public static String describe(
      List<RoutePort> contracts, IoFunction<RsmId, Optional<Deployment>> chains)
      throws IOException {
    Set<String> issuers = new LinkedHashSet<>();
    boolean hasVerifiers = true;
    for (RoutePort contract : contracts) {
      RouteRoles roles = contract.roles();
      issuers.add(roles.issuer().toHex());
      hasVerifiers &= roles.verifier().isPresent();
    }
    return ("Holders trust the route's issuer (" + String.join(", ", issuers) + ")")
        + (hasVerifiers && new RouteTrust(chains).hasVerifiersFrom(contracts.getFirst())
            ? ". Every chain of the route has a verifier. Unless a verifier colludes with them, validators and administrators can take no more than the rate limits allow. Validators who also make a chain's blocks can spend their own tokens twice, up to the verifier's daily allowance."
            : ", and the validators and administrators of every chain of the route.");
  }

  private boolean hasVerifiersFrom(RoutePort contract) {
    try {
      if (!visited.add(contract)) {
        return true;
      }
      if (contract.custody().isEmpty() || contract.roles().verifier().isEmpty()) {
        return false;
      }
      for (RsmId remote : contract.linkedChains()) {
        Optional<BridgeAddress> peer = contract.link(remote).map(RouteLink::peer);
        if (chains.apply(remote).stream()
            .flatMap(chain -> chain.routes().stream())
            .filter(listed -> peer.equals(Optional.of(listed.address())))
            .noneMatch(this::hasVerifiersFrom)) {
          return false;
        }
      }
      return true;
    } catch (IOException unreadable) {
      return false;
    }
  }
}
