package dev.mallard.testnet.scenarios.demo.report;

import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.demo.evidence.BundleCounts;
import dev.mallard.testnet.scenarios.demo.evidence.Checks;
import dev.mallard.testnet.scenarios.demo.evidence.DemoEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.NodeEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult.Stage;
import dev.mallard.testnet.scenarios.demo.evidence.TransferState;
import dev.mallard.testnet.scenarios.demo.evidence.ValidatorChange;
import dev.mallard.testnet.scenarios.epochs.EpochChange;
import dev.mallard.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats the demo's report as human-readable text. */
public record ReportText(DemoReport report) {
  private static final double MILLIS = 1000.0;

  /**
   * The transfer stages that get a column in the text report; more would not fit in 80 characters.
   * The JSON report has all stages.
   */
  private static final List<Stage> STAGES =
      List.of(Stage.FINALIZED, Stage.QUACKED, Stage.EXECUTED, Stage.RECEIPT);

  /** Returns the lines of the text report. */
  static List<String> of(DemoReport report) {
    ReportText text = new ReportText(report);
    List<String> lines = new ArrayList<>();
    lines.add("Transfers (seconds after sending)");
    lines.addAll(text.transfers());
    lines.add("");
    lines.add("Totals");
    lines.addAll(text.totals());
    lines.add("");
    lines.addAll(closingSections(report.evidence().script(), report.checks()));
    return lines;
  }

  /**
   * Returns the sections on epochs, nodes and checks, with which the report on any workload ends.
   */
  public static List<String> closingSections(ScriptEvidence script, List<Check> checks) {
    ValidatorChange change = script.change();
    List<String> lines = new ArrayList<>();
    if (!change.epochs().isEmpty()) {
      lines.add(
          "Epochs (seconds until all other chains adopted the epoch; gas summed over all chains)");
      lines.addAll(epochs(change));
      lines.add("");
    }
    lines.add("Nodes");
    lines.addAll(nodes(script.nodes()));
    lines.add("");
    lines.add("Checks");
    checks.forEach(check -> lines.add(check.line()));
    return lines;
  }

  private List<String> transfers() {
    TextTable table =
        new TextTable(
            List.of("id", "what", "state", "sent", "finalized", "quacked", "executed", "receipt"));
    long begin = report.startMillis();
    for (TransferResult settled : report.evidence().transfers()) {
      table.row(row(settled, begin));
    }
    return table.lines();
  }

  private static List<String> row(TransferResult settled, long begin) {
    DemoTransfer transfer = settled.transfer();
    long sent = settled.stages().getOrDefault(Stage.SENT, transfer.sentMillis());
    List<String> cells = new ArrayList<>();
    cells.add(transfer.id());
    cells.add(transfer.asset().label());
    cells.add(settled.state().toString().toLowerCase(Locale.ROOT));
    cells.add("at " + seconds(sent - begin));
    for (Stage stage : STAGES) {
      cells.add(after(settled.stages().get(stage), sent));
    }
    return cells;
  }

  private static String after(@Nullable Long reached, long sent) {
    return reached == null ? "-" : seconds(reached - sent);
  }

  public static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f", millis / MILLIS);
  }

  private List<String> totals() {
    DemoEvidence evidence = report.evidence();
    BundleCounts bundles = evidence.script().all();

    return String.format(
            Locale.ROOT,
            """
              transfers   %d sent, %d executed, %d refunded, %d lost, %d duplicated
              bundles     %d, %d crossings%s, %d resends
              deliveries  %d transactions, %d failed
              latency     without faults: sent to executed %s;
                          finalized to executed %s
                          slowest at the start %s s, with nodes down %s s, with a chain halted %s s,
                          while validators changed %s s
              time        %s
            """,
            evidence.transfers().size(),
            report.count(TransferState.EXECUTED),
            report.count(TransferState.REFUNDED),
            Checks.lost(evidence).size(),
            Checks.duplicated(evidence).size(),
            bundles.count(),
            bundles.crossings(),
            bundles.crossings() < bundles.count()
                ? " (the rest were scheduled for a killed node)"
                : "",
            bundles.resends(),
            report.deliveries(true),
            report.deliveries(false),
            percentiles(report.sentToExecuted()),
            percentiles(report.finalizedToExecuted()),
            seconds(report.slowestDuringWarmUp()),
            seconds(report.slowest(Phase.NODES_DOWN)),
            seconds(report.slowest(Phase.CHAIN_HALTED)),
            seconds(report.slowest(Phase.VALIDATORS_CHANGE)),
            phases(evidence.script().phaseMillis()))
        .lines()
        .toList();
  }

  /** Returns the durations of the script's phases in one line. */
  public static String phases(Map<String, Long> phaseMillis) {
    List<String> phases = new ArrayList<>();
    phaseMillis.forEach((name, millis) -> phases.add(name + " " + seconds(millis) + " s"));
    return String.join(", ", phases);
  }

  private static String percentiles(Latencies times) {
    return "p50 " + seconds(times.p50()) + " s, p99 " + seconds(times.p99()) + " s";
  }

  private static List<String> epochs(ValidatorChange change) {
    TextTable table = new TextTable(List.of("chain", "epoch", "adopted after", "gas", "changes"));
    for (EpochChange epoch : change.epochs()) {
      String who = String.join(", ", epoch.changes());
      table.row(
          epoch.chain(), epoch.epoch(), epoch.secondsUntilAdopted() + " s", epoch.totalGas(), who);
    }
    return table.lines();
  }

  private static List<String> nodes(List<NodeEvidence> nodes) {
    TextTable table = new TextTable(List.of("node", "REST", "ready", "killed", "memory", "cpu"));
    for (NodeEvidence node : nodes) {
      table.row(
          List.of(
              node.name(),
              node.restUrl(),
              node.ready() ? "yes" : "no: " + node.unreadyReason(),
              killed(node),
              node.rssMiB() < 0 ? "-" : node.rssMiB() + " MiB",
              node.cpuSeconds() < 0
                  ? "-"
                  : String.format(Locale.ROOT, "%.1f s", node.cpuSeconds())));
    }
    return table.lines();
  }

  private static String killed(NodeEvidence node) {
    if (!node.killed()) {
      return "";
    }
    return node.caughtUp() ? "yes, caught up" : "yes, BEHIND";
  }
}
