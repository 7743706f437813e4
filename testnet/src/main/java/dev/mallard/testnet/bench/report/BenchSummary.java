package dev.mallard.testnet.bench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Derives ratios from a report. Each ratio compares two measurements of the same repetition
 * (round), so that a change in the machine's speed affects both.
 */
public final class BenchSummary {
  /**
   * The title of the overload scenario that offers twice the highest measured throughput. The
   * throughput in that scenario is compared with that peak.
   */
  public static final String TWICE_THE_CAPACITY = "2x capacity";

  /** The title of the overload scenario in which the source sends as fast as it can. */
  public static final String UNLIMITED = "unlimited";

  /** The start of the note about a failure whose retry succeeded. */
  public static final String RETRIED = "failed before the run was resumed: ";

  /** The note of a report that was saved before its run ended. */
  public static final String UNFINISHED = "UNFINISHED run: continue it with --resume";

  /** The note of a run with short warm-ups, samples and bursts. */
  public static final String SHORTENED =
      "SHORTENED first round: pass --rounds 3 in a new run for full lengths and ranges";

  static final String ALL_TO_ALL = "all to all";

  /**
   * Pairs each of two Mallard configurations with the baseline protocol that sends as many bytes,
   * or has the same guarantee.
   */
  private static final List<Map.Entry<String, String>> EQUALS =
      List.of(
          Map.entry("mallard, plain", "leader to leader"),
          Map.entry("mallard +disk", "all to all +disk"));

  private BenchSummary() {}

  /**
   * Returns the bridge's throughput as a share of what the chains reach when they get the same
   * transactions without bridge nodes.
   */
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

  private static List<String> toEquals(BenchReport.ExperimentResult result) {
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, String> pair : EQUALS) {
      for (String step : result.steps()) {
        result
            .row(step, pair.getKey())
            .flatMap(row -> result.row(step, pair.getValue()).flatMap(base -> ratio(row, base)))
            .ifPresent(ratio ->
                lines.add(
                    step
                        + ": "
                        + pair.getKey()
                        + " is "
                        + ratio.text()
                        + " of "
                        + pair.getValue()));
      }
    }
    return lines;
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
   * Returns lines that compare each protocol's throughput under overload with its peak, the highest
   * throughput at any load in the same repetition. Returns none for an experiment without overload.
   */
  static List<String> overload(BenchReport.ExperimentResult result) {
    List<String> lines = new ArrayList<>();
    for (BenchReport.Row overloaded : result.rowsOf(TWICE_THE_CAPACITY)) {
      for (String step : List.of(TWICE_THE_CAPACITY, UNLIMITED)) {
        // Use only the repetitions that reached the last load, because only they have tried all
        // loads that could give the peak.
        BenchReport.Row row = result.row(step, overloaded.contender()).orElseThrow();
        Spread share =
            Spread.of(
                row.rounds().subList(0, overloaded.rounds().size()),
                round -> round.messagesASecond() / peak(result, row.contender(), round.number()));
        lines.add(
            String.format(
                Locale.ROOT,
                "%s, %s: goodput is %s of the peak, with %s crossings per bundle",
                row.contender(),
                step,
                share.text(),
                crossings(row)));
      }
    }
    return lines;
  }

  private static double peak(BenchReport.ExperimentResult result, String contender, int number) {
    return result.rows().stream()
        .filter(row -> row.contender().equals(contender))
        .flatMap(row -> row.rounds().stream())
        .filter(round -> round.number() == number)
        .mapToDouble(BenchReport.Round::messagesASecond)
        .max()
        .orElseThrow();
  }

  /** Returns the line with which charts disclose an unfinished or shortened run, or failures. */
  static Optional<String> warning(BenchReport report) {
    long retried = report.notes().stream().filter(note -> note.startsWith(RETRIED)).count();
    long failed = retried + report.failures().size();
    List<String> warnings = new ArrayList<>();
    if (report.notes().contains(UNFINISHED)) {
      warnings.add("UNFINISHED run");
    }
    if (report.notes().contains(SHORTENED)) {
      warnings.add("SHORTENED run");
    }
    if (failed > 0) {
      warnings.add(
          "FAILED measurements in this run: " + failed + " (" + retried + " passed a retry)");
    }
    return warnings.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", warnings));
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
    report.answers().forEach(result -> sections.put("Ratios: " + result.title(), toEquals(result)));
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
