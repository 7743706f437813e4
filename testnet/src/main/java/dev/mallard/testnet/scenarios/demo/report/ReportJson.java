package dev.mallard.testnet.scenarios.demo.report;

import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.demo.evidence.Checks;
import dev.mallard.testnet.scenarios.demo.evidence.DemoEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer;
import dev.mallard.testnet.scenarios.demo.evidence.NodeEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.SupplyEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult;
import dev.mallard.testnet.scenarios.demo.evidence.TransferState;
import dev.mallard.testnet.scenarios.epochs.EpochChange;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JSON form of the demo's report. Its field names are a stable interface. */
record ReportJson(
    Transfers transfers,
    Bundles bundles,
    Deliveries deliveries,
    boolean supplyConserved,
    List<String> killed,
    List<String> caughtUp,
    Latency latencyMs,
    List<EpochChange> epochs,
    List<Node> nodes,
    List<Check> checks,
    Map<String, Long> phasesMs,
    List<Row> table) {

  record Transfers(long sent, long executed, long refunded, long lost, long duplicated) {}

  record Bundles(long count, long crossings, long resends) {}

  record Deliveries(long transactions, long failed) {}

  record Percentiles(long p50, long p99) {}

  record Latency(
      Percentiles finalizedToExecuted,
      Percentiles sentToExecuted,
      long slowestJustStarted,
      long slowestNodesDown,
      long slowestChainHalted,
      long slowestValidatorsChanging) {}

  record Node(String name, String rest, boolean ready, long rssMiB, double cpuSeconds) {}

  record Row(
      String id,
      long from,
      long to,
      String what,
      String amount,
      TransferState state,
      Map<TransferResult.Stage, Long> stages) {}

  static ReportJson of(DemoReport report) {
    DemoEvidence evidence = report.evidence();
    return new ReportJson(
        new Transfers(
            evidence.transfers().size(),
            report.count(TransferState.EXECUTED),
            report.count(TransferState.REFUNDED),
            Checks.lost(evidence).size(),
            Checks.duplicated(evidence).size()),
        new Bundles(
            evidence.script().all().count(),
            evidence.script().all().crossings(),
            evidence.script().all().resends()),
        new Deliveries(
            report.deliveries(true) + report.deliveries(false), report.deliveries(false)),
        !evidence.supplies().isEmpty()
            && evidence.supplies().stream().allMatch(SupplyEvidence::isConserved),
        evidence.script().killed(),
        evidence.script().nodes().stream()
            .filter(node -> node.killed() && node.caughtUp())
            .map(NodeEvidence::name)
            .toList(),
        new Latency(
            percentiles(report.finalizedToExecuted()),
            percentiles(report.sentToExecuted()),
            report.slowestDuringWarmUp(),
            report.slowest(DemoTransfer.Phase.NODES_DOWN),
            report.slowest(DemoTransfer.Phase.CHAIN_HALTED),
            report.slowest(DemoTransfer.Phase.VALIDATORS_CHANGE)),
        evidence.script().change().epochs(),
        evidence.script().nodes().stream().map(ReportJson::node).toList(),
        report.checks(),
        evidence.script().phaseMillis(),
        evidence.transfers().stream().map(ReportJson::row).toList());
  }

  private static Percentiles percentiles(Latencies latencies) {
    return new Percentiles(latencies.p50(), latencies.p99());
  }

  private static Node node(NodeEvidence node) {
    return new Node(node.name(), node.restUrl(), node.ready(), node.rssMiB(), node.cpuSeconds());
  }

  private static Row row(TransferResult settled) {
    DemoTransfer transfer = settled.transfer();
    return new Row(
        transfer.id(),
        transfer.stream().source().value(),
        transfer.stream().destination().value(),
        transfer.asset().label(),
        transfer.amount().toString(),
        settled.state(),
        new TreeMap<>(settled.stages()));
  }
}
