package dev.mallard.operations.evm.gateway;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.OpenedChain;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.connect.GatewayLinks;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of the link between two chains' ERC-7786 gateways, by which each records the other as
 * its counterpart. It is read from both chains, and trusts both RPC nodes.
 */
public final class GatewayLink {
  private static final String REMEDY =
      "; links are permanent, so check both chain files, or run `mallard gateway deploy FILE"
          + " --replace` for both";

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
  private final List<OneWayLink> linkable;

  /**
   * The gateway links that do not exist yet, including those that cannot be created until the two
   * chains are connected.
   */
  private final List<OneWayLink> missing;

  /**
   * One direction of the link between two verified gateways: {@code from} records {@code to} as its
   * counterpart. The administrator of {@code from} creates it.
   */
  private record OneWayLink(GatewayContract from, GatewayContract to) {}

  private GatewayLink(
      State state, String detail, List<OneWayLink> linkable, List<OneWayLink> missing) {
    this.state = state;
    this.detail = detail;
    this.linkable = linkable;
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
  public static GatewayLink check(OpenedChain one, OpenedChain other) throws IOException {
    for (Finding finding : Comparison.compareBindings(one, other)) {
      if (finding.severity() == Severity.ERROR) {
        return new GatewayLink(State.BROKEN, finding.summaryAndRemedy());
      }
    }
    List<GatewayContract> gateways = new ArrayList<>();
    for (DeployedChain side : List.of(one.chain(), other.chain())) {
      Optional<GatewayContract> found = GatewayContract.find(side);
      if (found.isEmpty() && side.file().gateway().isPresent()) {
        return new GatewayLink(State.BROKEN, GatewayContract.describeMissing(side.file()));
      }
      found.ifPresent(gateways::add);
    }
    if (gateways.size() < 2) {
      DeployedChain lacking = (one.chain().file().gateway().isEmpty() ? one : other).chain();
      return new GatewayLink(State.INCOMPLETE, GatewayContract.describeMissing(lacking.file()));
    }
    GatewayContract first = gateways.getFirst();
    GatewayContract second = gateways.getLast();
    return compare(List.of(new OneWayLink(first, second), new OneWayLink(second, first)));
  }

  private static GatewayLink compare(List<OneWayLink> links) throws IOException {
    List<OneWayLink> linkable = new ArrayList<>();
    List<OneWayLink> missing = new ArrayList<>();
    List<String> steps = new ArrayList<>();
    for (OneWayLink link : links) {
      RsmId remote = link.to().chain();
      String gateway = "the gateway of " + chainLabel(link.from().chain());
      Optional<BridgeAddress> linked = link.from().linked(remote);
      if (linked.isPresent()) {
        if (!linked.get().equals(link.to().address())) {
          return new GatewayLink(
              State.BROKEN,
              (gateway
                      + " is linked with "
                      + Eip55.checksummed(linked.get())
                      + " on "
                      + chainLabel(remote))
                  + (", whose file names " + Eip55.checksummed(link.to().address()) + REMEDY));
        }
        continue;
      }
      Optional<BridgeAddress> admin = link.from().admin();
      if (admin.isEmpty()) {
        return new GatewayLink(
            State.BROKEN,
            gateway + " was sealed without a link with " + chainLabel(remote) + REMEDY);
      }
      missing.add(link);
      if (link.from().side().receivesFrom(link.to().side())) {
        linkable.add(link);
        steps.add(
            gateway
                + " is not linked yet: its administrator "
                + Eip55.checksummed(admin.get())
                + " runs `mallard gateway link FILE FILE`");
      } else {
        steps.add(
            chainLabel(link.from().chain())
                + " has not connected "
                + chainLabel(remote)
                + ": "
                + Comparison.CONNECT);
      }
    }
    return steps.isEmpty()
        ? new GatewayLink(State.LINKED, "each gateway is genuine and names the other")
        : new GatewayLink(
            State.INCOMPLETE, steps.getFirst(), List.copyOf(linkable), List.copyOf(missing));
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
   * Returns a plan for each missing gateway link that can be created now, if a wallet in {@code
   * deployments} belongs to the administrator of the gateway that lacks the link.
   */
  public List<Plan> planLinks(List<WritableChain> deployments) throws IOException {
    return plans(linkable, deployments);
  }

  /** Returns a sentence that reports the state. */
  public String describe() {
    return switch (state) {
      case LINKED -> "The ERC-7786 gateways are linked and verified.";
      case INCOMPLETE -> "For ERC-7786 applications: " + detail + ".";
      case BROKEN -> "Warning: no application may use the gateways: " + detail + ".";
    };
  }

  /**
   * Returns the missing gateway links that the two chains' wallets can create now, and those that
   * they can create once the chains are connected.
   */
  public GatewayLinks seenBy(WritableChain one, WritableChain other) throws IOException {
    if (missing.isEmpty()) {
      return new GatewayLinks(describe(), List.of(), Optional.empty(), false);
    }
    List<String> later = new ArrayList<>();
    for (WritableChain end : List.of(one, other)) {
      for (Plan plan : plans(missing, List.of(end))) {
        plan.descriptions().forEach(step -> later.add("on " + end.file().label() + ", " + step));
      }
    }

    Optional<GatewayContract> gateway = GatewayContract.find(other);
    Optional<GatewayContract> own = GatewayContract.find(one);
    // If this account administers the first gateway, its plans link that gateway. Any link that is
    // missing afterwards must be created by the second gateway's administrator.
    boolean awaitsOther =
        own.isPresent()
            && own.get().isAdministeredBy(one.wallet())
            && gateway.isPresent()
            && gateway.get().admin().equals(Optional.of(other.read(other.outboxReader().admin())));
    return new GatewayLinks(
        describe(), planLinks(List.of(one, other)), Optional.of(later), awaitsOther);
  }

  private static List<Plan> plans(List<OneWayLink> links, List<WritableChain> deployments)
      throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (OneWayLink link : links) {
      for (WritableChain deployment : deployments) {
        if (deployment.id().equals(link.from().chain())
            && link.from().isAdministeredBy(deployment.wallet())) {
          plans.add(link.from().planLink(deployment.wallet(), link.to()));
        }
      }
    }
    return plans;
  }
}
