package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.Outcome;
import dev.mallard.node.api.json.Json;
import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.evidence.BundleCounts;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.NodeEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.scenarios.demo.message.ChainHistory.Result;
import dev.mallard.testnet.scenarios.demo.message.MessageStream.Trace;
import dev.mallard.testnet.scenarios.demo.report.ReportText;
import dev.mallard.testnet.scenarios.demo.token.TokenBalance;
import dev.mallard.testnet.scenarios.epochs.EpochChange;
import dev.mallard.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report of a demo with messages. The field names of its JSON form are a stable interface. */
record MessageReport(
    List<Row> table,
    List<Latency> latencies,
    List<TokenBalance> tokens,
    ScriptEvidence script,
    List<Check> checks)
    implements Report {
  /**
   * One message in the report, with the number of Algorand rounds from its finality on the source
   * to its outcome.
   */
  record Row(
      String id, String what, String phase, String outcome, String answer, Optional<Long> rounds) {}

  /**
   * The latency from finality to execution, in Algorand rounds, of a stream's messages that were
   * sent without faults.
   */
  record Latency(String stream, int samples, long p50, long max) {}

  private record Totals(long sent, long executed, long failed) {}

  private record Document(
      Totals messages,
      List<TokenBalance> tokens,
      BundleCounts bundles,
      List<String> killed,
      List<Latency> latencyRounds,
      List<EpochChange> epochs,
      List<NodeEvidence> nodes,
      List<Check> checks,
      Map<String, Long> phasesMs,
      List<Row> table) {}

  static MessageReport of(List<MessageStream> streams, RoundClock clock, ScriptEvidence script) {
    return new MessageReport(
        MessageStream.traces(streams).stream().map(trace -> row(trace, clock)).toList(),
        streams.stream().flatMap(stream -> latency(stream, clock).stream()).toList(),
        List.of(),
        script,
        MessageChecks.of(streams, script));
  }

  MessageReport withTokens(List<TokenBalance> balances, List<Check> tokenChecks) {
    return new MessageReport(
        table,
        latencies,
        balances,
        script,
        Stream.concat(checks.stream(), tokenChecks.stream()).toList());
  }

  private static Row row(Trace trace, RoundClock clock) {
    return new Row(
        trace.name(),
        label(trace.order().kind()),
        label(trace.order().phase()),
        labels(trace.outcomes()),
        labels(trace.answers()),
        clock.latency(trace));
  }

  private static Optional<Latency> latency(MessageStream stream, RoundClock clock) {
    List<Long> rounds =
        stream.traces().stream()
            .filter(trace -> trace.has(Outcome.EXECUTED))
            .filter(
                trace -> Set.of(Phase.FAULT_FREE, Phase.RECOVERED).contains(trace.order().phase()))
            .flatMap(trace -> clock.latency(trace).stream())
            .sorted()
            .toList();
    return rounds.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Latency(
                stream.id().toString(),
                rounds.size(),
                rounds.get(rounds.size() / 2),
                rounds.getLast()));
  }

  private static String labels(List<Result> results) {
    return results.isEmpty()
        ? "none"
        : results.stream().map(result -> label(result.outcome())).collect(Collectors.joining(", "));
  }

  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private long count(Outcome outcome) {
    return table.stream().filter(row -> row.outcome().equals(label(outcome))).count();
  }

  @Override
  public List<String> lines() {
    TextTable rows = new TextTable(List.of("id", "what", "phase", "outcome", "answer", "rounds"));
    table.forEach(row ->
        rows.row(
            row.id(),
            row.what(),
            row.phase(),
            row.outcome(),
            row.answer(),
            row.rounds().map(String::valueOf).orElse("-")));
    List<String> lines = new ArrayList<>();
    lines.add("Messages (Algorand rounds from finality on the source to the outcome)");
    lines.addAll(rows.lines());
    lines.addAll(List.of("", "Totals"));
    lines.add(
        String.format(
            Locale.ROOT,
            "  messages    %d sent, %d executed, %d failed",
            table.size(),
            count(Outcome.EXECUTED),
            count(Outcome.FAILED)));
    tokens.forEach(token -> lines.add("  token       " + token.line()));
    for (Latency each : latencies) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  latency     %s without faults, in rounds: p50 %d, max %d (%d messages)",
              each.stream(),
              each.p50(),
              each.max(),
              each.samples()));
    }
    lines.addAll(List.of("  time        " + ReportText.phases(script.phaseMillis()), ""));
    lines.addAll(ReportText.closingSections(script, checks));
    return lines;
  }

  @Override
  public String toJson() {
    Totals totals = new Totals(table.size(), count(Outcome.EXECUTED), count(Outcome.FAILED));
    return Json.writePretty(
            new Document(
                totals,
                tokens,
                script.all(),
                script.killed(),
                latencies,
                script.change().epochs(),
                script.nodes(),
                checks,
                script.phaseMillis(),
                table))
        + "\n";
  }
}
