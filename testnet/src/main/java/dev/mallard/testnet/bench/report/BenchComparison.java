package dev.mallard.testnet.bench.report;

import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the throughput and CPU cost of two reports, and marks differences that may be noise. */
public final class BenchComparison {
  /** Identifies a row across reports. */
  private record Key(String experiment, String step, String contender) {}

  private BenchComparison() {}

  /**
   * Prints after/before ratios for the rows that both reports have. A throughput ratio above 1
   * means that the later run is faster; a CPU ratio above 1 means that it uses more CPU time for
   * each message.
   */
  public static void print(BenchReport before, BenchReport after, PrintWriter out) {
    Map<Key, BenchReport.Row> known = rows(before);
    out.printf(Locale.ROOT, "%-58s %-24s %10s %12s%n", "after / before", "", "messages/s", "CPU");
    for (BenchReport.ExperimentResult result : after.answers()) {
      for (BenchReport.Row now : result.rows()) {
        BenchReport.Row then = known.get(new Key(result.title(), now.step(), now.contender()));
        if (then != null) {
          out.printf(
              Locale.ROOT,
              "%-58s %-24s %9.2fx %11.2fx%s%n",
              result.title() + ", " + now.step(),
              now.contender(),
              now.messagesASecond() / then.messagesASecond(),
              now.cpuMicros() / then.cpuMicros(),
              noise(then, now));
        }
      }
    }
    before.realPath().ifPresent(then -> after.realPath().ifPresent(now -> print(then, now, out)));
    printOwnNotes("before", before, after, out);
    printOwnNotes("after", after, before, out);
    BenchSummary.warning(before).ifPresent(warning -> out.println("before: " + warning));
    BenchSummary.warning(after).ifPresent(warning -> out.println("after: " + warning));
    before.failures().forEach(failure -> out.println("FAILED before: " + failure));
    after.failures().forEach(failure -> out.println("FAILED after: " + failure));
    out.flush();
  }

  private static void print(
      BenchReport.RealPath before, BenchReport.RealPath after, PrintWriter out) {
    out.printf(
        Locale.ROOT,
        "%-83s %9.2fx %11.2fx  single round: may be noise%n",
        "two real chains, transfers",
        after.transfersASecond() / before.transfersASecond(),
        after.nodeMillis() / before.nodeMillis());
  }

  /** Prints the conditions that the other run did not share, such as shortened warm-ups. */
  private static void printOwnNotes(
      String name, BenchReport report, BenchReport other, PrintWriter out) {
    report.notes().stream()
        .filter(note -> !other.notes().contains(note))
        .forEach(note -> out.println("only " + name + ": " + note));
  }

  private static Map<Key, BenchReport.Row> rows(BenchReport report) {
    Map<Key, BenchReport.Row> rows = new HashMap<>();
    for (BenchReport.ExperimentResult result : report.answers()) {
      List<BenchReport.Row> all = result.rows();
      all.forEach(row -> rows.put(new Key(result.title(), row.step(), row.contender()), row));
    }
    return rows;
  }

  /**
   * Returns a remark if the difference between the rows may be noise, because their throughput
   * ranges overlap or one of them was measured only once. Otherwise returns an empty string.
   */
  private static String noise(BenchReport.Row a, BenchReport.Row b) {
    if (a.slowest() == a.fastest() || b.slowest() == b.fastest()) {
      return "  single round: may be noise";
    }
    return a.slowest() <= b.fastest() && b.slowest() <= a.fastest() ? "  within the noise" : "";
  }
}
