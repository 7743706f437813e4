package dev.mallard.node;

import dev.mallard.chain.FailureKind;
import dev.mallard.chain.spi.Notation;
import dev.mallard.node.health.ChainStatus;
import dev.mallard.node.health.RemoteInboxCheck;
import dev.mallard.node.monitors.GovernanceWatch;
import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.StakeText;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the health checks of a node, both while it starts and while it runs. */
final class NodeHealth {
  /** The wait reason that is reported until an attempt to start fails. */
  static final String STARTING = "starting";

  private final ChainStatus chainStatus;
  private final ServicesView services;
  private final BridgeStore store;
  private volatile ChainWatches watches;
  private volatile List<Health> configChecks = List.of();

  NodeHealth(
      ChainStatus chainStatus, ServicesView services, BridgeStore store, ChainWatches watches) {
    this.services = services;
    this.chainStatus = chainStatus;
    this.store = store;
    this.watches = watches;
  }

  ChainWatches watches() {
    return watches;
  }

  /** Switches to the health checks and background monitors of a changed configuration. */
  void onConfig(List<Health> checks, ChainWatches next) {
    configChecks = List.copyOf(checks);
    watches = next;
  }

  /** Returns the checks of a node that is not running yet, given its last failure to start. */
  List<Health> healthBeforeStart(Optional<Throwable> failure) {
    return List.of(
        storeHealth(), failure.map(NodeHealth::startHealth).orElseGet(NodeHealth::starting));
  }

  private static Health starting() {
    return HealthCode.STARTING.ofNode().failing(STARTING, "wait a moment");
  }

  private static Health startHealth(Throwable failure) {
    HealthCode code =
        switch (FailureKind.of(failure)) {
          case NOT_DEPLOYED -> HealthCode.START_NOT_DEPLOYED;
          case NO_EPOCH -> HealthCode.START_NO_EPOCH;
          default -> HealthCode.START_FAILED;
        };
    return code.ofNode().failing(String.valueOf(failure.getMessage()), remedy(failure));
  }

  /** Returns the remedy for a failure to start or to serve a chain. */
  private static String remedy(Throwable reason) {
    FailureKind kind = FailureKind.of(reason);
    // A wrong contract address or chain id causes the same errors as two chains that have not been
    // connected yet, so the remedy covers both cases.
    return (kind == FailureKind.NO_EPOCH || kind == FailureKind.NOT_CONNECTED
            ? "wait until `mallard connect` has finished and its blocks are final; if this persists, run `mallard check --live`"
            : "fix the reported error")
        + "; the node retries automatically";
  }

  /**
   * Returns the checks of a running node.
   *
   * @param isConnecting whether the node has not tried every remote chain yet
   * @param unconnected the remote chains that are not served yet, each with the reason
   */
  List<Health> health(RunningNode node, boolean isConnecting, Map<RsmId, Throwable> unconnected) {
    List<Health> health = new ArrayList<>(List.of(storeHealth()));
    if (isConnecting) {
      health.add(starting());
    }
    health.addAll(checks(node));
    unconnected.forEach((remote, reason) ->
        health.add(
            HealthCode.REMOTE_NOT_SERVED
                .of(remote)
                .failing(
                    "not served yet: " + reason.getMessage(),
                    remedy(reason) + ", and other chains are unaffected")));
    health.addAll(configChecks);
    List<GovernanceStatus> governance = watches.governance().statuses();
    governance.forEach(status -> health.add(GovernanceWatch.health(status)));
    governance.forEach(status -> health.addAll(GovernanceWatch.priceHealth(status)));
    health.addAll(watches.fees().health());
    health.addAll(watches.arrivalGas().health());
    health.addAll(watches.routes().health());
    watches.routine().ifPresent(routine -> health.addAll(routine.health()));
    return health;
  }

  private Health storeHealth() {
    Optional<StoreException> diskFailure = store.failure();
    String remedy =
        diskFailure.isPresent()
            ? "repair the disk, then restart the node; everything that was acknowledged is on disk"
            : "restart the node; no message is lost";
    return diskFailure
        .or(store::indexFailure)
        .map(failure ->
            HealthCode.STORE.ofNode().failing(String.valueOf(failure.getMessage()), remedy))
        .orElseGet(() -> HealthCode.STORE.ofNode().passing("writes are durable"));
  }

  /**
   * Returns the chain, stream, signer, peer and service checks. If a ledger, such as etcd, was
   * probably restored from a backup, the affected checks report that instead.
   */
  private List<Health> checks(RunningNode node) {
    List<Health> checks = new ArrayList<>(node.monitor().health());
    checks.addAll(node.watchdogHealth());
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
  private Health peers(RunningNode node, ChainLink link) {
    Notation notation = watches.traits().of(link.remoteChain()).notation();
    List<PeerStatus> peers = node.network().statuses();
    Optional<Health> wrongInbox =
        RemoteInboxCheck.problem(link.inbox(), link.validators(), peers, notation)
            .or(() -> RemoteInboxCheck.problem(link.inbox(), node.validators(), peers, notation));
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
    HealthId check = HealthCode.PEERS.of(table.rsm());
    String detail = "connected stake " + StakeText.against(tally.stake(), needed, table.total());
    return tally.reaches(needed)
        ? check.passing(detail)
        : check.failing(
            detail + ", unreachable: " + node.network().names(unreachable),
            "/v1/peers shows why: start the nodes that are offline, or correct their endpoints");
  }
}
