package dev.mallard.evm.gateway;

import dev.mallard.config.Eip55;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.deploy.ConnectionComparison;
import dev.mallard.evm.deploy.ConnectionComparison.Finding;
import dev.mallard.evm.deploy.ConnectionComparison.Severity;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of the link between two chains' gateways, as read from both chains. The check trusts
 * both RPC nodes.
 */
public final class GatewayLink {
  private static final String AGAIN =
      "; links are permanent, so check both chain files, or run `mallard gateway deploy FILE --replace` for both";

  /** The outcome of checking a link. */
  public enum State {
    /** Both gateways are verified, and each is linked with the other. */
    LINKED,
    /** A gateway, the chains' connection or a link is still missing. */
    INCOMPLETE,
    /**
     * The connection, a gateway or a link is wrong. Applications must not use these gateways
     * between these chains.
     */
    BROKEN
  }

  private final State state;
  private final String detail;
  private final List<Half> open;

  /** The links that are missing, including those that must wait for the chains' connection. */
  private final List<Half> missing;

  /**
   * One direction of the link, from a verified gateway to the other. The administrator of the first
   * gateway creates it.
   */
  private record Half(GatewayContract here, GatewayContract there) {}

  private GatewayLink(State state, String detail, List<Half> open, List<Half> missing) {
    this.state = state;
    this.detail = detail;
    this.open = open;
    this.missing = missing;
  }

  private GatewayLink(State state, String detail) {
    this(state, detail, List.of(), List.of());
  }

  /**
   * Verifies the chains' connection, both gateways' code and both links.
   *
   * @throws IOException if a chain is unreachable
   */
  public static GatewayLink check(DeployedChain one, DeployedChain other) throws IOException {
    for (Finding finding : ConnectionComparison.compareBindings(one, other)) {
      if (finding.severity() == Severity.ERROR) {
        return new GatewayLink(
            State.BROKEN, finding.part() + ": " + finding.detail() + "; " + finding.remedy());
      }
    }
    List<GatewayContract> gateways = new ArrayList<>();
    for (DeployedChain side : List.of(one, other)) {
      Optional<GatewayContract> found = GatewayContract.find(side);
      if (found.isEmpty() && side.file().gateway().isPresent()) {
        return new GatewayLink(State.BROKEN, GatewayContract.absence(side.file()));
      }
      found.ifPresent(gateways::add);
    }
    if (gateways.size() < 2) {
      DeployedChain lacking = one.file().gateway().isEmpty() ? one : other;
      return new GatewayLink(State.INCOMPLETE, GatewayContract.absence(lacking.file()));
    }
    GatewayContract first = gateways.getFirst();
    GatewayContract second = gateways.getLast();
    return compare(List.of(new Half(first, second), new Half(second, first)));
  }

  private static GatewayLink compare(List<Half> halves) throws IOException {
    List<Half> open = new ArrayList<>();
    List<Half> missing = new ArrayList<>();
    List<String> steps = new ArrayList<>();
    for (Half half : halves) {
      RsmId remote = half.there().chain();
      String gateway = "the gateway of chain " + half.here().chain();
      Optional<BridgeAddress> linked = half.here().linked(remote);
      if (linked.isPresent()) {
        if (!linked.get().equals(half.there().address())) {
          return new GatewayLink(
              State.BROKEN,
              (gateway
                      + " is linked with "
                      + Eip55.checksummed(linked.get())
                      + " on chain "
                      + remote)
                  + (", whose file names " + Eip55.checksummed(half.there().address()) + AGAIN));
        }
        continue;
      }
      Optional<BridgeAddress> admin = half.here().admin();
      if (admin.isEmpty()) {
        return new GatewayLink(
            State.BROKEN, gateway + " was sealed without a link with chain " + remote + AGAIN);
      }
      missing.add(half);
      if (half.here().side().receivesFrom(half.there().side())) {
        open.add(half);
        steps.add(
            gateway
                + " is not linked yet: its administrator "
                + Eip55.checksummed(admin.get())
                + " runs `mallard gateway link FILE FILE`");
      } else {
        steps.add(
            "chain "
                + half.here().chain()
                + " has not connected chain "
                + remote
                + ": "
                + ConnectionComparison.CONNECT);
      }
    }
    return steps.isEmpty()
        ? new GatewayLink(State.LINKED, "each gateway is genuine and names the other")
        : new GatewayLink(
            State.INCOMPLETE, steps.getFirst(), List.copyOf(open), List.copyOf(missing));
  }

  public State state() {
    return state;
  }

  /**
   * Returns one sentence that describes the state, with the next step unless the gateways are
   * linked.
   */
  public String detail() {
    return detail;
  }

  /**
   * Returns a plan for each missing link that one of the given accounts administers and can create
   * now.
   */
  public List<TransactionPlan> works(List<ChainEnd> ends) throws IOException {
    return plans(open, ends);
  }

  /**
   * Returns descriptions of the missing links that the given account can create once the chains are
   * connected.
   */
  public List<String> stepsAfterConnection(ChainEnd end) throws IOException {
    return plans(missing, List.of(end)).stream()
        .flatMap(plan -> plan.steps().stream())
        .map(Step::what)
        .toList();
  }

  /** Returns whether both gateways are genuine, and only links between them are missing. */
  public boolean lacksOnlyLinks() {
    return !missing.isEmpty();
  }

  private static List<TransactionPlan> plans(List<Half> halves, List<ChainEnd> ends)
      throws IOException {
    List<TransactionPlan> works = new ArrayList<>();
    for (Half half : halves) {
      for (ChainEnd end : ends) {
        if (end.id().equals(half.here().chain()) && half.here().isAdministeredBy(end.admin())) {
          works.add(half.here().linking(end.admin(), half.there()));
        }
      }
    }
    return works;
  }
}
