package dev.mallard.testnet.bench.scale;

import dev.mallard.text.TextTable;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Formats a scale report as plain text. */
public final class ScaleText {
  private ScaleText() {}

  /** Returns the start-up times, a table with a column for each phase, and the checks. */
  public static String of(ScaleReport report) {
    ScaleReport.Startup startup = report.startup();
    StringBuilder text = new StringBuilder();
    text.append(
        format(
            "%nStart-up on %d cores: running after %.1f s, ready after %.1f s, fully connected"
                + " after %.1f s%n  %,d handshakes, %,d refused, %.2f s of CPU per node%n%n",
            report.cores(),
            startup.startedSeconds(),
            startup.readySeconds(),
            startup.connectedSeconds(),
            startup.traffic().handshakes() / 2,
            startup.traffic().refused(),
            startup.cpuSecondsPerNode()));
    text.append(table(report.phases()));
    text.append(
        format(
            "%nLatency runs from a final block until every correct destination node holds its"
                + " bundle.%n"));
    text.append(
        format(
            "%nThe isolated node runs in its own process, with %d peers and %s.%s%n",
            report.alone().peers(),
            report.isolatedJvm().describe(),
            report.alone().peakMiB() < 0 ? " This system does not report its memory usage." : ""));
    report
        .sharedJvm()
        .notice("The other nodes")
        .ifPresent(notice -> text.append(format("%s.%n", notice)));
    for (ScaleReport.Check check : report.checks()) {
      text.append(format("%-6s  %s%n", check.ok() ? "ok" : "FAILED", check.claim()));
    }
    return text.toString();
  }

  private static TextTable table(List<ScaleReport.Phase> phases) {
    Rows rows = new Rows(phases);
    rows.add("silent validators per chain", phase -> format("%d", phase.silent()));
    rows.add("bundles", phase -> format("%,d", phase.bundles()));
    rows.add("duration", phase -> format("%.1f s", phase.seconds()));
    rows.addForBundles("latency, median", phase -> format("%,d ms", phase.latency().p50()));
    rows.addForBundles("latency, p99", phase -> format("%,d ms", phase.latency().p99()));
    rows.addForBundles("latency, slowest", phase -> format("%,d ms", phase.latency().max()));
    rows.addForBundles(
        "crossings per bundle",
        phase -> format("%.2f", (double) phase.crossings() / phase.bundles()));
    rows.addPerBundle("bundle copies per bundle", phase -> received(phase, "bundle"));
    rows.addPerBundle("control messages per bundle", ScaleReport.Phase::controlMessages);
    phases.stream()
        .flatMap(phase -> phase.messages().keySet().stream())
        .filter(ScaleReport.Phase::isControl)
        .distinct()
        .sorted()
        .forEach(kind -> rows.addPerBundle("  " + kind, phase -> received(phase, kind)));
    rows.add(
        "control messages per second",
        phase -> format("%,.0f", phase.controlMessages() / phase.seconds()));
    rows.add(
        "keep-alive pings per second",
        phase -> format("%,.0f", received(phase, "ping") / phase.seconds()));
    rows.addForBundles(
        "CPU per node and bundle",
        phase -> format("%.1f ms", 1_000 * phase.cpuSecondsPerNode() / phase.bundles()));
    rows.add(
        "CPU per node, % of a core",
        phase -> format("%.2f %%", 100 * phase.cpuSecondsPerNode() / phase.seconds()));
    rows.add(
        "CPU of the isolated node",
        phase -> format("%.2f %%", 100 * phase.cpuSecondsAlone() / phase.seconds()));
    return rows.table;
  }

  private static long received(ScaleReport.Phase phase, String kind) {
    return phase.messages().getOrDefault(kind, 0L);
  }

  private static final class Rows {
    private final List<ScaleReport.Phase> phases;
    private final TextTable table;

    Rows(List<ScaleReport.Phase> phases) {
      this.phases = phases;
      this.table = new TextTable(cells("", ScaleReport.Phase::name));
    }

    private List<String> cells(String title, Function<ScaleReport.Phase, String> cell) {
      return Stream.concat(Stream.of(title), phases.stream().map(cell)).toList();
    }

    void add(String title, Function<ScaleReport.Phase, String> cell) {
      table.row(cells(title, cell));
    }

    void addForBundles(String title, Function<ScaleReport.Phase, String> cell) {
      add(title, phase -> phase.bundles() == 0 ? "-" : cell.apply(phase));
    }

    void addPerBundle(String title, ToLongFunction<ScaleReport.Phase> count) {
      addForBundles(
          title, phase -> format("%,.1f", (double) count.applyAsLong(phase) / phase.bundles()));
    }
  }

  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's @FormatMethod is not on the class path.
  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
