package dev.mallard.node;

import dev.mallard.net.connection.PeerStatus;
import dev.mallard.node.health.ChainStatus;
import dev.mallard.node.health.RemoteInboxCheck;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import dev.mallard.status.NodeStatus.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the health checks of a running node. */
final class NodeHealth {
  private final ChainStatus chainStatus;
  private final ServicesView services;

  NodeHealth(ChainStatus chainStatus, ServicesView services) {
    this.services = services;
    this.chainStatus = chainStatus;
  }

  List<Health> checks(RunningNode node) {
    List<Health> checks = new ArrayList<>(node.monitor().health());

    node.key()
        .failureReason()
        .ifPresent(reason ->
            checks.add(
                Health.failing(
                    "signer",
                    reason,
                    "start the signer, or correct identity.signer and restart; until then this node"
                        + " signs nothing")));
    checks.add(peers(node, node.validators(), true));
    node.links().forEach(link -> checks.add(peers(node, link)));

    checks.addAll(services.health());
    return chainStatus.restores().applyTo(checks);
  }

  /**
   * Returns the health check of whether enough of a remote chain's stake is connected. Peers refuse
   * this node's connections if they use a different Inbox address ({@code remote.inbox}) or {@code
   * net.protection}. If peers with more stake than can be Byzantine agree on one such value, the
   * check reports that configuration error instead.
   */
  private static Health peers(RunningNode node, ChainLink link) {
    List<PeerStatus> peers = node.network().statuses();
    Optional<Health> wrongInbox =
        RemoteInboxCheck.problem(link.inbox(), link.validators(), peers)
            .or(() -> RemoteInboxCheck.problem(link.inbox(), node.validators(), peers));
    return wrongInbox.orElseGet(() -> peers(node, link.validators(), false));
  }

  /**
   * Checks that enough stake is connected: enough for a certificate on the local chain, or for a
   * quack on a remote chain.
   */
  private static Health peers(RunningNode node, StakeTable table, boolean isLocal) {
    Quorum quorum = new Quorum(table);
    StakeTally tally = quorum.newTally();
    List<ReplicaId> unreachable = new ArrayList<>();
    for (int i = 0; i < table.size(); i++) {
      ReplicaId replica = table.replica(i);
      if (replica.equals(node.self()) || node.network().isConnected(replica)) {
        tally.add(i);
      } else {
        unreachable.add(replica);
      }
    }
    Stake needed = isLocal ? quorum.certificate() : quorum.quack();
    String component = "peers " + table.rsm();
    String detail =
        "connected stake " + tally.stake() + " of " + table.total() + ", needed " + needed;
    return tally.reaches(needed)
        ? Health.passing(component, detail)
        : Health.failing(
            component,
            detail + ", unreachable: " + node.network().names(unreachable),
            "/v1/peers shows why: start the nodes that are offline, or correct their endpoints");
  }
}
