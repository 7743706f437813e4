package dev.mallard.testnet.bench.report;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints benchmark results as text tables. */
public final class BenchText {
  private BenchText() {}

  /** Prints the whole report. */
  public static void print(BenchReport report, PrintWriter out) {
    out.printf(Locale.ROOT, "%n%s, %s%n", report.machine(), report.measuredAt());
    out.println("Figures are medians of the rounds, with their range in parentheses.");
    report.answers().forEach(result -> print(result, out));
    section(
        "Protocols",
        report.answers().stream()
            .flatMap(result -> result.rows().stream())
            .map(row ->
                String.format(
                    Locale.ROOT,
                    "%-20s %-27s %s",
                    row.contender(),
                    row.bundles(),
                    row.guarantees()))
            .distinct()
            .toList(),
        out);
    BenchSummary.sections(report).forEach((title, lines) -> section(title, lines, out));
    out.flush();
  }

  private static void print(BenchReport.ExperimentResult result, PrintWriter out) {
    out.printf(Locale.ROOT, "%n%s%n", result.title());
    if (!result.paper().isEmpty()) {
      out.printf(Locale.ROOT, "(Picsou, %s)%n", result.paper());
    }
    for (String step : result.steps()) {
      List<List<String>> table = new ArrayList<>();
      table.add(
          List.of(
              step,
              "rounds",
              "messages/s",
              "MB/s",
              "CPU µs/msg",
              "x all to all",
              "of the bound",
              "crossings",
              "wire bytes",
              "JIT busy"));
      for (BenchReport.Row row : result.rowsOf(step)) {
        table.add(
            List.of(
                row.contender(),
                row.rounds().isEmpty() ? "" : Integer.toString(row.rounds().size()),
                BenchSummary.rate(row).text(),
                Spread.number(row.megabytesASecond()),
                BenchSummary.cpuMicros(row),
                BenchSummary.toAllToAll(result, row),
                BenchSummary.shareOfBound(row),
                BenchSummary.crossings(row),
                wireBytes(row),
                row.rounds().isEmpty()
                    ? ""
                    : Spread.number(
                        Spread.of(row.rounds(), BenchReport.Round::compiling).median())));
      }
      out.println();
      table.forEach(cells -> out.println(aligned(cells, table)));
    }
  }

  /**
   * Pads a line's cells to the width of their columns, and omits columns that have only a heading.
   */
  public static String aligned(List<String> cells, List<List<String>> table) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      int column = i;
      int width = table.stream().skip(1).mapToInt(row -> row.get(column).length()).max().orElse(0);
      if (width > 0) {
        String padding =
            " ".repeat(Math.max(width, table.getFirst().get(i).length()) - cells.get(i).length());
        line.append("  ").append(i == 0 ? cells.get(i) + padding : padding + cells.get(i));
      }
    }
    return line.toString();
  }

  /** Prints indented lines under a title, or nothing if there are none. */
  public static void section(String title, List<String> lines, PrintWriter out) {
    if (!lines.isEmpty()) {
      out.printf(Locale.ROOT, "%n%s%n", title);
      lines.forEach(line -> out.println("  " + line));
    }
  }

  /**
   * Formats the bytes sent between the clusters for each byte of payload. Returns "?" for a value
   * below 0.5, which means that the traffic was not counted, as with Kafka's own sockets.
   */
  private static String wireBytes(BenchReport.Row row) {
    return row.wireBytes() < 0.5 ? "?" : String.format(Locale.ROOT, "%.2f", row.wireBytes());
  }
}
