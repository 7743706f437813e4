package dev.mallard.node;

import dev.mallard.chain.SendingProblem;
import dev.mallard.net.PeerStatus;
import dev.mallard.replica.DestinationStream;
import dev.mallard.replica.SourceStatus;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import dev.mallard.status.NodeStatus.Health;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The health checks of a node that runs. */
final class NodeHealth {
  private final Supplier<Optional<SendingProblem>> sending;
  private final ChainStatus chainStatus;
  private final ServicesView services;

  NodeHealth(
      ChainStatus chainStatus, ServicesView services, Supplier<Optional<SendingProblem>> sending) {
    this.sending = sending;
    this.services = services;
    this.chainStatus = chainStatus;
  }

  List<Health> rows(RunningNode node) {
    long now = System.nanoTime() / 1_000_000L;
    List<Health> rows = new ArrayList<>();
    rows.add(chainStatus.health(System.currentTimeMillis()));
    chainStatus.fundsHealth().ifPresent(rows::add);
    sending
        .get()
        .ifPresent(problem ->
            rows.add(Health.failing("transactions", problem.detail(), problem.remedy())));
    node.key()
        .trouble()
        .ifPresent(why ->
            rows.add(
                Health.failing(
                    "signer",
                    why,
                    "start it, or correct identity.signer and restart; until then this node signs nothing")));
    rows.add(peers(node, node.validators(), true));
    for (ChainLink link : node.links()) {
      rows.add(peers(node, link));
      chainStatus.beliefHealth(link.other(), Instant.now()).ifPresent(rows::add);
      link.pruning().row().ifPresent(rows::add);
      rows.addAll(forgeries(link, now));
      rows.add(link.health().source(link.replica().source().status(), now));
      rows.add(link.health().destination(link.replica().destination().status(), now));
    }
    rows.addAll(services.health());
    return chainStatus.restores().applyTo(rows);
  }

  private List<Health> forgeries(ChainLink link, long nowMillis) {
    if (link.isBetweenLedgers()) {
      return List.of(); // their members do not forge: LedgerLinkWatch reports these symptoms
    }
    SourceStatus source = link.replica().source().status();
    DestinationStream destination = link.replica().destination();
    boolean isCurrent =
        link.pruning().row().isEmpty()
            && chainStatus.isCurrent(source.readBlock(), System.currentTimeMillis());
    return Stream.of(
            link.health().forgedOutgoing(source, isCurrent, nowMillis),
            LinkHealth.forgedIncoming(destination.stream(), destination.inbox().divergence()))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Peers stay away from a node that signs for another Inbox: then that is what to fix. */
  private static Health peers(RunningNode node, ChainLink link) {
    List<PeerStatus> peers = node.network().statuses();
    Optional<Health> wrongInbox =
        RemoteInbox.problem(link.inbox(), link.validators(), peers)
            .or(() -> RemoteInbox.problem(link.inbox(), node.validators(), peers));
    return wrongInbox.orElseGet(() -> peers(node, link.validators(), false));
  }

  /** Locally enough stake for certificates must be connected, remotely enough for a quack. */
  private static Health peers(RunningNode node, StakeTable table, boolean isLocal) {
    Quorum quorum = new Quorum(table);
    StakeTally tally = quorum.newTally();
    List<ReplicaId> away = new ArrayList<>();
    for (int i = 0; i < table.size(); i++) {
      ReplicaId replica = table.replica(i);
      if (replica.equals(node.self()) || node.network().isConnected(replica)) {
        tally.add(i);
      } else {
        away.add(replica);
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
            detail + ", unreachable: " + node.network().names(away),
            "/v1/peers says why: start the nodes that are offline, or correct their endpoints");
  }
}
