package dev.mallard.node.health;

import dev.mallard.chain.EndpointStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.traits.ChainTraits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the faults of a chain's RPC endpoints, and their remedies, for health checks. */
record EndpointHealth(List<EndpointStatus> endpoints, ChainTraits traits) {

  /**
   * Returns a warning if any endpoint has a fault. It does not fail readiness, because other
   * endpoints may carry the traffic.
   */
  Optional<Health> notice() {
    return faulty().isEmpty()
        ? Optional.empty()
        : Optional.of(HealthCode.RPC.ofNode().notice(detail(), remedy()));
  }

  /**
   * Returns whether the node has to read from an endpoint that is known to be faulty. An endpoint
   * that only refuses transactions does not count.
   */
  boolean isReadingFromFaulty() {
    return faulty().stream()
        .anyMatch(it -> it.isInUse() && it.state() != EndpointStatus.State.REFUSING);
  }

  String detail() {
    return faulty().stream()
        .map(endpoint -> endpoint.url() + ": " + endpoint.detail())
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns advice for the operator on fixing the first faulty RPC endpoint, or on an unreachable
   * chain node if no endpoint is known to be faulty.
   */
  String remedy() {
    EndpointStatus.State state =
        faulty().stream()
            .map(EndpointStatus::state)
            .findFirst()
            .orElse(EndpointStatus.State.FAILING);
    String action =
        switch (state) {
          case UNCHECKED, HEALTHY, FAILING -> traits.remedies().unreachable();
          case REFUSING -> "check the chain node's log and the settings of its transaction pool";
          case BEHIND -> "check that the chain node is synced and has peers";
          case INCONSISTENT -> "repair the chain node, or replace it in " + traits.rpcKey();
          case FORKED ->
              "check whether " + traits.rpcKey() + " names a node of another network with this id";
          case WRONG_CHAIN -> "correct " + traits.rpcKey() + ", or the proxy behind that URL";
        };
    return action + "; the bridge node recovers automatically";
  }

  private List<EndpointStatus> faulty() {
    return endpoints.stream().filter(endpoint -> !endpoint.state().isSound()).toList();
  }
}
