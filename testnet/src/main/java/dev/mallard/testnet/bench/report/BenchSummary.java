package dev.mallard.testnet.bench.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Derives ratios from a report. Each is computed within a round, so that a machine's changing speed
 * affects both sides.
 */
public final class BenchSummary {
  /** The title of the step whose goodput is compared with the peak. */
  public static final String TWICE_THE_CAPACITY = "2x capacity";

  /** The title of the step that measures the capacity. */
  public static final String UNLIMITED = "unlimited";

  static final String ALL_TO_ALL = "all to all";

  private BenchSummary() {}

  /** Returns the bridge's throughput as a share of the bare chains'. */
  public static double shareOfChains(BenchReport.RealPath measured) {
    return measured.transfersASecond() / measured.chainsAlone();
  }

  static Spread rate(BenchReport.Row row) {
    return new Spread(row.messagesASecond(), row.slowest(), row.fastest());
  }

  static String cpuMicros(BenchReport.Row row) {
    return row.rounds().isEmpty()
        ? Spread.number(row.cpuMicros())
        : Spread.of(row.rounds(), BenchReport.Round::cpuMicros).text();
  }

  /**
   * Returns the ratio of two throughputs over the rounds that both have. For an older report
   * without rounds, it is the ratio of the medians.
   */
  static Optional<Spread> ratio(BenchReport.Row row, BenchReport.Row base) {
    List<Double> ratios =
        row.rounds().isEmpty()
            ? List.of(row.messagesASecond() / base.messagesASecond())
            : row.rounds().stream()
                .flatMap(round ->
                    base.rounds().stream()
                        .filter(other -> other.number() == round.number())
                        .map(other -> round.messagesASecond() / other.messagesASecond()))
                .toList();
    return ratios.isEmpty()
        ? Optional.empty()
        : Optional.of(Spread.of(ratios, Double::doubleValue));
  }

  static String toAllToAll(BenchReport.ExperimentResult result, BenchReport.Row row) {
    return result
        .row(row.step(), ALL_TO_ALL)
        .flatMap(base -> ratio(row, base))
        .map(Spread::text)
        .orElse("");
  }

  static String shareOfBound(BenchReport.Row row) {
    return row.boundMegabytes() == 0
        ? ""
        : rate(row)
            .times(row.megabytesASecond() / row.messagesASecond() / row.boundMegabytes())
            .text();
  }

  static String crossings(BenchReport.Row row) {
    return row.rounds().stream().anyMatch(round -> round.crossings() > 0)
        ? Spread.of(row.rounds(), BenchReport.Round::crossings).text()
        : "";
  }

  /**
   * Compares each overloaded row with the peak, which is the load with the highest median goodput.
   * Other experiments give no lines.
   */
  static List<String> overload(BenchReport.ExperimentResult result) {
    List<String> lines = new ArrayList<>();
    for (String step : List.of(TWICE_THE_CAPACITY, UNLIMITED)) {
      for (BenchReport.Row row : result.rowsOf(step)) {
        BenchReport.Row peak =
            result.rows().stream()
                .filter(other -> other.contender().equals(row.contender()))
                .max(Comparator.comparingDouble(BenchReport.Row::messagesASecond))
                .orElseThrow();
        ratio(row, peak)
            .ifPresent(share ->
                lines.add(
                    String.format(
                        Locale.ROOT,
                        "%s, %s: goodput is %s of the peak (%s), with %s crossings per bundle",
                        row.contender(),
                        step,
                        share.text(),
                        peak.step(),
                        crossings(row))));
      }
    }
    return lines;
  }

  static List<String> chains(BenchReport report) {
    List<String> lines = new ArrayList<>();
    report
        .realPath()
        .ifPresent(median -> {
          List<BenchReport.RealPath> rounds =
              report.realPathRounds().isEmpty() ? List.of(median) : report.realPathRounds();
          lines.add(
              Spread.of(rounds, BenchSummary::shareOfChains).text()
                  + " of the bare chains' throughput"
                  + (rounds.size() > 1 ? "; in the median of " + rounds.size() + " rounds:" : ""));
          lines.addAll(median.lines());
        });
    return lines;
  }

  /** Returns the parts of a report that are lists of lines, by heading. */
  static Map<String, List<String>> sections(BenchReport report) {
    Map<String, List<String>> sections = new LinkedHashMap<>();
    report
        .answers()
        .forEach(result -> sections.put("Goodput by " + result.title(), overload(result)));
    sections.put(
        "One of four replicas crashes on each side",
        report.crashes().stream().map(BenchReport.TimeSeries::crashLine).toList());
    sections.put(
        "The stakes change every second",
        report.turnovers().stream().map(BenchReport.TimeSeries::turnoverLine).toList());
    sections.put("Two real chains", chains(report));
    sections.put("Conditions", report.notes());
    sections.put("FAILED measurements", report.failures());
    sections.values().removeIf(List::isEmpty);
    return sections;
  }
}
