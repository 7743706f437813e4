package dev.mallard.node.metrics;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.Funds;
import dev.mallard.node.status.CoverageStatus;
import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.PeerSide;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
    Samples samples = new Samples();
    NodeStatus status = view.status();
    writeNode(samples, status);
    writeChain(samples, status.chain());
    writeEndpoints(samples, view.endpoints());
    StreamMetrics.writeOverdue(samples, status, view.overdue());
    status.sources().forEach(source -> StreamMetrics.write(samples, source));
    status.destinations().forEach(destination -> StreamMetrics.write(samples, destination));
    view.waits().forEach(wait -> StreamMetrics.write(samples, wait));
    view.indexStatus().streams().forEach(index -> writeIndex(samples, index));
    for (PeerSide side : PeerSide.of(status.identity(), view.peers())) {
      samples.gauge(
          "mallard_peers_connected_stake_ratio",
          "Connected share of a chain's stake, 0 to 1.",
          side.connectedShare(),
          "rsm",
          side.rsm().toString());
    }
    view.peers().forEach(peer -> writePeer(samples, peer.name(), peer.status()));
    view.governance().forEach(chain -> writeGovernance(samples, chain));
    writeCoverage(samples, view.coverage());
    ProcessMetrics.write(samples);
    sources.forEach(source -> source.writeTo(samples));
    return samples.toString();
  }

  private static void writeIndex(Samples samples, IndexStatus.StreamIndex index) {
    for (IndexStatus.Reason reason : IndexStatus.Reason.values()) {
      String[] labels = {"stream", index.stream().toString(), "reason", reason.label()};
      samples.gauge(
          "mallard_index_missing_entries",
          "Finalized entries that the message index lacks.",
          index.missingEntries(reason),
          labels);
      samples.gauge(
          "mallard_index_missing_blocks",
          "Finalized local blocks whose events the message index lacks.",
          index.missingBlocks(reason),
          labels);
    }
  }

  private void writeNode(Samples samples, NodeStatus status) {
    NodeStatus.Identity self = status.identity();
    String[] build = {"version", status.version(), "replica", self.name()};
    samples.gauge(
        "mallard_build_info", "Always 1; the labels give the replica and version.", 1, build);
    samples.gauge(
        "mallard_start_time_seconds",
        "Start time of the node, in Unix seconds.",
        status.startedMillis() / 1e3);
    samples.gauge(
        "mallard_ready", "1 when all health checks pass.", view.unhealthy().isEmpty() ? 1 : 0);
    samples.gauge(
        "mallard_configuration_outdated",
        "Connected chains that the node does not serve, and chains whose settings the contracts contradict.",
        status.health().stream()
            .filter(check -> check.is(HealthCode.REMOTE_MISSING, HealthCode.SETTINGS))
            .count());
    samples.gauge("mallard_epoch", "Epoch of the local validator set.", self.epoch().number());
    for (NodeStatus.Health check : status.health()) {
      String[] component = {"component", check.component()};
      samples.gauge(
          "mallard_health_ok", "1 when this health check passes.", check.ok() ? 1 : 0, component);
    }
  }

  private void writeChain(Samples samples, NodeStatus.Chain chain) {
    if (chain.latest().isPresent()) {
      BlockHead head = chain.latest().get();
      samples.gauge(
          "mallard_chain_latest_block", "Number of the newest block.", head.ref().number());
      samples.gauge(
          "mallard_chain_head_age_seconds",
          "Age of the newest block by the chain's clock.",
          Math.max(0, wallClock.getAsLong() / 1e3 - head.timestampSeconds()));
    }
    if (chain.finalized().isPresent()) {
      long number = chain.finalized().get().ref().number();
      samples.gauge(
          "mallard_chain_finalized_block", "Number of the newest finalized block.", number);
    }
    if (chain.funds().isPresent()) {
      Funds funds = chain.funds().get();
      samples.gauge(
          "mallard_submitter_balance_coins",
          "Balance of the account that pays for deliveries, in native tokens.",
          funds.balance().doubleValue() / WEI);
      samples.gauge(
          "mallard_submitter_delivery_coins",
          "Maximum cost of the largest delivery at the current gas price, in native tokens.",
          funds.delivery().doubleValue() / WEI);
    }
    samples.counter(
        "mallard_chain_suspect_reads_total",
        "Inconsistent chain reads that were retried.",
        chain.health().suspectReads());
    for (ChainHealth.Endpoint rpc : chain.health().endpoints()) {
      samples.counter(
          "mallard_chain_endpoint_failures_total",
          "Failed calls of an RPC URL.",
          rpc.failures(),
          "url",
          rpc.url());
    }
  }

  /**
   * Writes the state of each RPC endpoint. The {@code index} label distinguishes URLs that differ
   * only in their credentials.
   */
  private static void writeEndpoints(Samples samples, List<EndpointStatus> endpoints) {
    for (int i = 0; i < endpoints.size(); i++) {
      EndpointStatus rpc = endpoints.get(i);
      String index = Integer.toString(i);
      samples.gauge(
          "mallard_chain_endpoint_in_use",
          "1 for the RPC URL that reads go to first.",
          rpc.isInUse() ? 1 : 0,
          "url",
          rpc.url(),
          "index",
          index);
      for (EndpointStatus.State state : EndpointStatus.State.values()) {
        String[] labels = {"url", rpc.url(), "index", index, "state", Samples.label(state)};
        samples.gauge(
            "mallard_chain_endpoint_state",
            "1 for the current state of an RPC URL, and 0 for its other states.",
            rpc.state() == state ? 1 : 0,
            labels);
      }
    }
  }

  private static void writePeer(Samples samples, String name, PeerStatus status) {
    String[] peer = {"peer", name};
    samples.gauge(
        "mallard_peer_connected",
        "1 while the connection is up.",
        status.connected() ? 1 : 0,
        peer);
    samples.gauge(
        "mallard_peer_queued_bytes", "Bytes queued for sending.", status.queuedBytes(), peer);
    samples.counter(
        "mallard_peer_dropped_messages_total",
        "Messages dropped because the peer was unreachable or its queue full.",
        status.dropped(),
        peer);
    status
        .faults()
        .forEach((fault, count) -> {
          String[] labels = {"peer", name, "fault", fault.name()};
          samples.counter(
              "mallard_peer_faults_total",
              "Rejected messages from a peer, by reason.",
              count,
              labels);
        });
  }

  private static void writeCoverage(Samples samples, CoverageStatus coverage) {
    for (CoverageStatus.State state : CoverageStatus.State.values()) {
      samples.gauge(
          "mallard_stake_coverage_state",
          "1 for the current state of the coverage: known, unknown, or independent (the validators"
              + " post bonds, so the set is independent of the chain's consensus).",
          coverage.state() == state ? 1 : 0,
          "state",
          Samples.label(state));
    }
    if (coverage.share().isPresent()) {
      samples.gauge(
          "mallard_stake_coverage_ratio",
          "Share of the local chain's stake that runs a bridge node, 0 to 1; absent unless known.",
          coverage.share().get().doubleValue());
    }
    if (coverage.source().isPresent()) {
      samples.gauge(
          "mallard_stake_source_info",
          "Always 1; the label gives the source of the local validators' weights.",
          1,
          "source",
          Samples.label(coverage.source().get()));
    }
  }

  private static void writeGovernance(Samples samples, GovernanceStatus status) {
    String rsm = status.chain().toString();
    samples.gauge(
        "mallard_governance_current",
        "1 if the last poll of the chain's governance succeeded.",
        status.isCurrent() ? 1 : 0,
        "rsm",
        rsm);
    if (status.governance().isEmpty()) {
      return;
    }
    Governance governance = status.governance().get();
    for (Governance.Kind kind : Governance.Kind.values()) {
      samples.gauge(
          "mallard_governance_notices",
          "Notices by kind: replacement, remote_replacement, lapsed, rewind, expiry, price_range,"
              + " message_gas, pause, proposal, weakness.",
          governance.of(kind).size(),
          "rsm",
          rsm,
          "kind",
          kind.label());
    }
    for (Governance.Notice notice : governance.of(Governance.Kind.REPLACEMENT)) {
      samples.gauge(
          "mallard_governance_replacement_time_seconds",
          "When an announced replacement of a remote validator set becomes possible, in Unix"
              + " seconds.",
          notice.time().orElseThrow().getEpochSecond(),
          "rsm",
          rsm,
          "remote",
          notice.remote().orElseThrow().toString());
    }
  }

  /** Writes the metrics of the JVM process: memory, CPU time, garbage collection and threads. */
  static final class ProcessMetrics {
    /**
     * The Linux file that lists the process's memory use in pages. Its second field is the resident
     * set size.
     */
    private static final Path STATM_FILE = Path.of("/proc/self/statm");

    private static final long PAGE_BYTES = 4_096;

    private ProcessMetrics() {}

    static void write(Samples samples) {
      long resident = residentBytes();
      if (resident > 0) {
        samples.gauge(
            "mallard_process_resident_memory_bytes", "Resident memory of the process.", resident);
      }
      samples.counter("mallard_process_cpu_seconds_total", "Processor time used.", cpuSeconds());
      Runtime runtime = Runtime.getRuntime();
      samples.gauge(
          "mallard_jvm_heap_used_bytes",
          "Java heap in use.",
          runtime.totalMemory() - runtime.freeMemory());
      samples.gauge("mallard_jvm_heap_max_bytes", "Limit of the Java heap.", runtime.maxMemory());
      samples.counter(
          "mallard_jvm_gc_seconds_total", "Time spent collecting garbage.", gcSeconds());
      samples.gauge(
          "mallard_jvm_threads",
          "Live JVM threads.",
          ManagementFactory.getThreadMXBean().getThreadCount());
    }

    private static double cpuSeconds() {
      return ProcessHandle.current().info().totalCpuDuration().map(Duration::toMillis).orElse(0L)
          / 1e3;
    }

    private static double gcSeconds() {
      return ManagementFactory.getGarbageCollectorMXBeans().stream()
              .mapToLong(GarbageCollectorMXBean::getCollectionTime)
              .filter(millis -> millis > 0)
              .sum()
          / 1e3;
    }

    private static long residentBytes() {
      try {
        String[] pages = Files.readString(STATM_FILE, StandardCharsets.US_ASCII).split(" ", -1);
        return Long.parseLong(pages[1]) * PAGE_BYTES;
      } catch (IOException | NumberFormatException notLinux) {
        return 0;
      }
    }
  }
}
