package dev.mallard.testnet.campaign.check;

import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.EndpointStatus.State;
import dev.mallard.testnet.campaign.check.Verdict.Property;
import dev.mallard.testnet.campaign.node.CampaignNode;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.node.NodeProcess;
import dev.mallard.testnet.campaign.rpc.ModelEndpoint;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a node reports an endpoint as faulty only for a fault that it really has, and reports
 * every obvious, lasting fault.
 */
public final class EndpointStateCheck implements CampaignWorld.Observer {

  /**
   * How long a node may take to report an endpoint's fault, and how long it may keep reporting the
   * fault after it has ended.
   */
  private static final long DELAY_MILLIS = 75_000;

  /**
   * How long after its last fault a node must be back on its first RPC endpoint. After that it may
   * use another endpoint only briefly.
   */
  private static final long RETURN_MILLIS = 50_000;

  private final Map<CampaignNode, Long> preferredAt = new HashMap<>();
  private final CampaignWorld world;
  private final FaultHistory faults;
  private final Verdict verdict;

  public EndpointStateCheck(CampaignWorld world, Verdict verdict) {
    this.world = world;
    this.faults = new FaultHistory(world);
    this.verdict = verdict;
  }

  @Override
  public void onTick() {
    for (CampaignNode node : world.nodes()) {
      if (node.process().isPresent() && !faults.isAfterReorg()) {
        check(node, node.process().get());
      }
    }
  }

  private void check(CampaignNode node, NodeProcess process) {
    List<EndpointStatus> statuses = process.endpoints();
    for (int i = 0; i < statuses.size(); i++) {
      EndpointStatus status = statuses.get(i);
      ModelEndpoint endpoint = node.endpoints().get(i);
      String name = node.name() + "/" + i;
      verdict.require(
          isPossible(status.state(), node, endpoint),
          Property.TRUTH,
          () -> name + " is reported as " + status.state() + " without cause: " + status.detail());
      long since = faults.now() - DELAY_MILLIS;
      boolean isObvious =
          endpoint.faults().stream()
              .filter(fault -> fault.fromMillis() < since && fault.untilMillis() > faults.now())
              .anyMatch(EndpointStateCheck::isObvious);
      verdict.require(
          !isObvious || !status.state().isSound() || process.startedMillis() > since,
          Property.TRUTH,
          () -> name + " has a persistent fault, but is reported as " + status.state());
    }
    if (statuses.getFirst().isInUse() || faults.any(RETURN_MILLIS, node::isAffectedBy)) {
      preferredAt.put(node, faults.now());
    }
    verdict.require(
        faults.now() - preferredAt.getOrDefault(node, 0L) <= DELAY_MILLIS - RETURN_MILLIS,
        Property.RECOVERY,
        () -> node.name() + " has not returned to its preferred endpoint");
  }

  private static boolean isObvious(Fault fault) {
    return fault.percent() == 100
        && (fault.part() == Part.CHAIN_ID
            || (fault.part() == Part.TRANSPORT && fault.mode() != Mode.LAG)
            || fault.is(Part.HEAD, Mode.ERROR));
  }

  private boolean isPossible(State state, CampaignNode node, ModelEndpoint endpoint) {
    return switch (state) {
      case UNCHECKED, HEALTHY -> true;
      case WRONG_CHAIN ->
          faults.had(endpoint, DELAY_MILLIS, it -> it.is(Part.CHAIN_ID, Mode.WRONG));
      case FORKED ->
          faults.had(
              endpoint, DELAY_MILLIS, it -> it.part() == Part.NETWORK || it.part() == Part.FORGERY);
      // A node reports FAILING or REFUSING after an error response or a timeout. Many kinds of
      // fault can cause those, so neither state requires one particular kind.
      case FAILING -> faults.had(endpoint, DELAY_MILLIS, fault -> true);
      case REFUSING ->
          !faults.wereAllSound(node, DELAY_MILLIS)
              || faults.had(node, DELAY_MILLIS, Part.NOISE)
              || faults.hadNewRules(node, DELAY_MILLIS);
      case BEHIND, INCONSISTENT -> !faults.wasSound(endpoint, DELAY_MILLIS);
    };
  }
}
