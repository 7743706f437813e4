package dev.mallard.metrics;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.Funds;
import dev.mallard.guide.Governance;
import dev.mallard.net.PeerStatus;
import dev.mallard.status.GovernanceStatus;
import dev.mallard.status.NodeStatus;
import dev.mallard.status.NodeView;
import dev.mallard.status.PeerSide;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Assembles the response to a metrics scrape. Most values come from the node's status snapshots, so
 * that nothing is counted twice. Components with their own counters, such as the store and the
 * queues, are added as {@link MetricSource}s.
 *
 * @param wallClock supplies the time in milliseconds since the Unix epoch
 */
public record NodeMetrics(NodeView view, List<MetricSource> sources, LongSupplier wallClock) {
  private static final double WEI = 1e18;

  /** Returns the current value of every metric in the Prometheus text format. */
  public String scrape() {
    Samples to = new Samples();
    NodeStatus status = view.status();
    writeNode(to, status);
    writeChain(to, status.chain());
    WarningMetrics.writeEndpoints(to, view.endpoints());
    WarningMetrics.writeOverdue(to, status, view.overdue());
    status.sources().forEach(source -> StreamMetrics.write(to, source));
    status.destinations().forEach(destination -> StreamMetrics.write(to, destination));
    view.waits().forEach(wait -> StreamMetrics.write(to, wait));
    for (PeerSide side : PeerSide.of(status.identity(), view.peers())) {
      to.gauge(
          "mallard_peers_connected_stake_ratio",
          "Connected share of a chain's stake, 0 to 1.",
          side.connectedShare(),
          "rsm",
          side.rsm().toString());
    }
    view.peers().forEach(peer -> writePeer(to, peer.name(), peer.status()));
    view.governance().forEach(chain -> writeGovernance(to, chain));
    ProcessMetrics.write(to);
    sources.forEach(source -> source.writeTo(to));
    return to.toString();
  }

  private void writeNode(Samples to, NodeStatus status) {
    NodeStatus.Identity self = status.identity();
    String[] build = {"version", status.version(), "replica", self.name()};
    to.gauge("mallard_build_info", "Always 1; who and which version.", 1, build);
    to.gauge(
        "mallard_start_time_seconds",
        "When the node started, seconds since 1970.",
        status.startedMillis() / 1e3);
    to.gauge("mallard_ready", "1 when every health row is ok.", view.unhealthy().isEmpty() ? 1 : 0);
    to.gauge("mallard_epoch", "Epoch of the own chain's validators.", self.epoch().number());
    for (NodeStatus.Health row : status.health()) {
      String[] component = {"component", row.component()};
      to.gauge("mallard_health_ok", "1 when this part is well.", row.ok() ? 1 : 0, component);
    }
  }

  private void writeChain(Samples to, NodeStatus.Chain chain) {
    if (chain.latest().isPresent()) {
      BlockHead head = chain.latest().get();
      to.gauge("mallard_chain_latest_block", "Number of the newest block.", head.ref().number());
      to.gauge(
          "mallard_chain_head_age_seconds",
          "Age of the newest block by the chain's clock.",
          Math.max(0, wallClock.getAsLong() / 1e3 - head.timestampSeconds()));
    }
    if (chain.finalized().isPresent()) {
      long number = chain.finalized().get().ref().number();
      to.gauge("mallard_chain_finalized_block", "Number of the newest finalized block.", number);
    }
    if (chain.funds().isPresent()) {
      Funds funds = chain.funds().get();
      to.gauge(
          "mallard_submitter_balance_coins",
          "What the account has that pays for deliveries.",
          funds.balance().doubleValue() / WEI);
      to.gauge(
          "mallard_submitter_delivery_coins",
          "What the largest delivery may cost at the present price.",
          funds.delivery().doubleValue() / WEI);
    }
    to.counter(
        "mallard_chain_suspect_reads_total",
        "Readings that did not fit together and were read again.",
        chain.health().suspectReads());
    for (ChainHealth.Endpoint rpc : chain.health().endpoints()) {
      to.counter(
          "mallard_chain_endpoint_failures_total",
          "Failed calls of an RPC URL.",
          rpc.failures(),
          "url",
          rpc.url());
    }
  }

  private static void writePeer(Samples to, String name, PeerStatus status) {
    String[] peer = {"peer", name};
    to.gauge(
        "mallard_peer_connected",
        "1 while the connection is up.",
        status.connected() ? 1 : 0,
        peer);
    to.gauge(
        "mallard_peer_queued_bytes", "Bytes that wait to be sent.", status.queuedBytes(), peer);
    to.counter(
        "mallard_peer_dropped_messages_total",
        "Messages dropped because the peer was unreachable or its queue full.",
        status.dropped(),
        peer);
    status
        .faults()
        .forEach((fault, count) -> {
          String[] labels = {"peer", name, "fault", fault.name()};
          to.counter(
              "mallard_peer_faults_total", "What a peer sent that was turned down.", count, labels);
        });
  }

  private static void writeGovernance(Samples to, GovernanceStatus status) {
    String rsm = status.chain().toString();
    to.gauge(
        "mallard_governance_current",
        "1 if the last poll of the chain's governance succeeded.",
        status.isCurrent() ? 1 : 0,
        "rsm",
        rsm);
    if (status.governance().isEmpty()) {
      return;
    }
    Governance read = status.governance().get();
    for (Governance.Kind kind : Governance.Kind.values()) {
      to.gauge(
          "mallard_governance_notices",
          "Notices by kind: replacement, remote_replacement, lapsed, rewind, expiry, price_range, message_gas, pause, proposal, weakness.",
          read.of(kind).size(),
          "rsm",
          rsm,
          "kind",
          kind.word());
    }
    for (Governance.Notice notice : read.of(Governance.Kind.REPLACEMENT)) {
      to.gauge(
          "mallard_governance_replacement_time_seconds",
          "When an announced replacement of a remote validator set becomes possible, seconds since 1970.",
          notice.time().orElseThrow().getEpochSecond(),
          "rsm",
          rsm,
          "remote",
          notice.remote().orElseThrow().toString());
    }
  }
}
