package dev.mallard.testnet.bench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Draws a report's plots: each experiment's results across its scenarios, and throughput over time
 * while replicas crash or the validator set changes.
 */
public final class BenchPlots {
  private static final int STEPS_MIN = 2;

  /**
   * The most characters that fit in a label on the x-axis. An experiment with a longer scenario
   * title is not plotted, and appears only in tables.
   */
  private static final int STEP_NAME_MAX = 16;

  private BenchPlots() {}

  /** Returns the plots as SVG documents, keyed by names that are valid file names. */
  public static Map<String, String> of(BenchReport report) {
    Map<String, String> pictures = new LinkedHashMap<>();
    Optional<String> warning = BenchSummary.warning(report);
    StrategyFigure.of(report).ifPresent(figure -> pictures.put("throughput", figure));
    for (BenchReport.ExperimentResult result : report.answers()) {
      if (isPlotted(result)) {
        pictures.put(name(result.title()), throughput(result).svg(warning));
      }
    }
    report.answers().stream()
        .filter(BenchPlots::isPlotted)
        .findFirst()
        .ifPresent(first -> pictures.put("processor-time", processorTime(first).svg(warning)));
    if (!report.crashes().isEmpty()) {
      pictures.put(
          "crash",
          timeSeries("One of four replicas crashes on each side, halfway through", report.crashes())
              .svg(warning));
    }
    if (!report.turnovers().isEmpty()) {
      pictures.put(
          "turnover",
          timeSeries("The source's stakes change every second", report.turnovers()).svg(warning));
    }
    return pictures;
  }

  /** Converts a title to a valid file name. */
  static String name(String title) {
    return title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
  }

  private static boolean isPlotted(BenchReport.ExperimentResult result) {
    List<String> steps = result.steps();
    return steps.size() >= STEPS_MIN
        && steps.stream().allMatch(step -> step.length() <= STEP_NAME_MAX);
  }

  private static Plot throughput(BenchReport.ExperimentResult result) {
    return new Plot(
        title(result),
        "MB/s (log scale)",
        result.steps(),
        lines(result, BenchReport.Row::megabytesASecond),
        true);
  }

  private static Plot processorTime(BenchReport.ExperimentResult result) {
    return new Plot(
        title(result),
        "CPU µs per kB of payload, summed over all replicas (log scale)",
        result.steps(),
        lines(result, BenchPlots::microsPerKilobyte),
        true);
  }

  private static double microsPerKilobyte(BenchReport.Row row) {
    double kilobytes = 1_000 * row.megabytesASecond() / row.messagesASecond();
    return row.cpuMicros() / kilobytes;
  }

  private static String title(BenchReport.ExperimentResult result) {
    return result.title().substring(0, 1).toUpperCase(Locale.ROOT) + result.title().substring(1);
  }

  static List<Plot.Line> lines(
      BenchReport.ExperimentResult result, ToDoubleFunction<BenchReport.Row> figure) {
    List<String> contenders =
        result.rows().stream().map(BenchReport.Row::contender).distinct().toList();
    List<Plot.Line> lines = new ArrayList<>();
    for (String contender : contenders) {
      List<Double> values = new ArrayList<>();
      for (String step : result.steps()) {
        values.add(
            result.rowsOf(step).stream()
                .filter(row -> row.contender().equals(contender))
                .mapToDouble(figure)
                .findFirst()
                .orElse(Double.NaN));
      }
      lines.add(new Plot.Line(contender, values));
    }
    return lines;
  }

  private static Plot timeSeries(String title, List<BenchReport.TimeSeries> allSeries) {
    BenchReport.TimeSeries first = allSeries.getFirst();
    int count = first.messagesASecond().size();
    int stepsPerSecond = 1_000 / first.stepMillis();
    return new Plot(
        title,
        "messages/s (100 B each) against time in seconds",
        IntStream.range(0, count)
            .mapToObj(i -> i % stepsPerSecond == 0 ? Integer.toString(i / stepsPerSecond) : "")
            .toList(),
        allSeries.stream()
            .map(series -> new Plot.Line(series.contender(), series.messagesASecond()))
            .toList(),
        false);
  }
}
