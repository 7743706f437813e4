package dev.mallard.testnet.bench.report;

import java.io.PrintWriter;
import java.util.Locale;

/** Prints benchmark results as text tables. */
public final class BenchText {
  private BenchText() {}

  /** Prints the whole report. */
  public static void print(BenchReport report, PrintWriter out) {
    report.answers().forEach(result -> print(result, out));
    out.println();
    report.crashes().forEach(crash -> out.println(crash.crashLine()));
    report.turnovers().forEach(turnover -> out.println(turnover.turnoverLine()));
    report.realPath().ifPresent(real -> real.lines().forEach(out::println));
    out.flush();
  }

  public static void print(BenchReport.ExperimentResult result, PrintWriter out) {
    out.printf(Locale.ROOT, "%n%s%n", result.title());
    if (!result.paper().isEmpty()) {
      out.printf(Locale.ROOT, "(Picsou, %s)%n", result.paper());
    }
    String step = "";
    for (BenchReport.Row row : result.rows()) {
      if (!row.step().equals(step)) {
        step = row.step();
        out.printf(
            Locale.ROOT,
            "%n  %-24s %12s %10s %12s %12s  %s%n",
            step,
            "messages/s",
            "MB/s",
            "CPU µs/msg",
            "wire bytes",
            "hash, bundles");
      }
      out.printf(
          Locale.ROOT,
          "  %-24s %12s %10.1f %12.2f %12s  %-26s  %s%n",
          row.contender(),
          rate(row.messagesASecond()),
          row.megabytesASecond(),
          row.cpuMicros(),
          wireBytes(row),
          row.bundles(),
          row.guarantees());
    }
    out.flush();
  }

  /**
   * Formats the bytes sent between the clusters for each byte of payload. Returns "?" for a value
   * below 0.5, which means that the traffic was not counted, as with Kafka's own sockets.
   */
  private static String wireBytes(BenchReport.Row row) {
    return row.wireBytes() < 0.5 ? "?" : String.format(Locale.ROOT, "%.2f", row.wireBytes());
  }

  /** Formats a message rate, with one decimal place if it is below 100. */
  static String rate(double messagesASecond) {
    return String.format(Locale.ROOT, messagesASecond < 100 ? "%.1f" : "%,.0f", messagesASecond);
  }
}
