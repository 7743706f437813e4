package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.contender.MallardContender;
import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.bench.report.BenchReport;
import dev.mallard.testnet.bench.report.BenchText;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs benchmark experiments and prints a table of results for each. */
public final class Bench {
  private static final int MILLIS = 2_500;

  /**
   * The duration of one measurement on a bandwidth-limited network, where few messages arrive each
   * second and JVM warm-up does not matter.
   */
  private static final int MILLIS_SLOW = 20_000;

  private static final int MILLIS_WHOLE_RUN = 10_000;
  private static final int STEPS = 50;
  private static final int SERIES_MILLIS = 10_000;

  private final PrintWriter out;
  private final ReportSaver saver;
  private final int rounds;
  private final boolean isTerminal;
  private boolean isWarm;

  /**
   * The smallest supported message size. A message of this size contains only its sequence number.
   */
  public static final int MESSAGE_BYTES_MIN = Batches.NUMBER_BYTES;

  /** The largest supported message size. A message must fit in one frame of the peer protocol. */
  public static final int MESSAGE_BYTES_MAX = Batches.MESSAGE_BYTES_MAX;

  /**
   * Saves the results after each experiment, so that they survive if the user interrupts a long
   * run.
   */
  @FunctionalInterface
  public interface ReportSaver {
    /** Saves a report of all experiments that have finished. */
    void save(BenchReport report) throws IOException;
  }

  /**
   * One scenario of an experiment, paired with one protocol under test. It yields one row of the
   * results.
   */
  private record Cell(Experiment.Step step, Contender contender) {}

  /**
   * Creates a benchmark runner.
   *
   * @param out receives progress and results
   * @param saver called after each experiment
   * @param rounds how many times each experiment is repeated. A round measures every contender once
   *     in every scenario. The first experiment has an extra, uncounted round to warm up the JVM.
   *     An experiment on a bandwidth-limited network always has exactly one round
   * @param isTerminal whether {@code out} understands escape codes
   */
  public Bench(PrintWriter out, ReportSaver saver, int rounds, boolean isTerminal) {
    this.isTerminal = isTerminal;
    this.out = out;
    this.saver = saver;
    this.rounds = rounds;
  }

  /**
   * Runs a single experiment that measures each of the given message sizes, with {@code replicas}
   * replicas in each cluster.
   */
  public BenchReport quick(List<Integer> messageBytes, int replicas, Network network)
      throws IOException {
    return run(Experiment.quick(messageBytes, replicas, network), false);
  }

  /**
   * Runs the experiments that are modelled on Picsou's evaluation, skipping those whose network
   * this machine cannot provide. Then measures throughput over time while replicas crash and while
   * the validator set changes.
   */
  public BenchReport full() throws IOException {
    return run(Experiment.full(), true);
  }

  private BenchReport run(List<Experiment> experiments, boolean includesSeries) throws IOException {
    List<BenchReport.ExperimentResult> results = new ArrayList<>();
    for (Experiment experiment : experiments) {
      Optional<String> unavailableReason =
          experiment.steps().stream()
              .flatMap(step -> step.scenario().network().unavailableReason().stream())
              .findFirst();
      if (unavailableReason.isEmpty()) {
        BenchReport.ExperimentResult result = runExperiment(experiment);
        BenchText.print(result, out);
        results.add(result);
        saver.save(report(results, List.of(), List.of()));
      } else {
        out.printf(
            Locale.ROOT,
            "%n%s: skipped. %s%n",
            experiment.title(),
            unavailableReason.orElseThrow());
      }
    }
    return includesSeries
        ? report(results, crashes(), turnovers())
        : report(results, List.of(), List.of());
  }

  private static BenchReport report(
      List<BenchReport.ExperimentResult> results,
      List<BenchReport.TimeSeries> crashes,
      List<BenchReport.TimeSeries> turnovers) {
    String machine =
        String.format(
            Locale.ROOT,
            "%d cores, %s, Java %s, %s",
            Runtime.getRuntime().availableProcessors(),
            System.getProperty("os.name"),
            Runtime.version(),
            jvmOptions());
    return new BenchReport(
        machine,
        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
        List.copyOf(results),
        crashes,
        turnovers,
        Optional.empty());
  }

  /** Returns the JVM options that select the compiler, the garbage collector and the heap size. */
  private static String jvmOptions() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.matches("-Xm[sx].*|-XX:(Tiered.*|\\+Use.*GC)"))
        .collect(Collectors.joining(" "));
  }

  private List<BenchReport.TimeSeries> crashes() {
    return measureSeries(
        "One of four replicas crashes on each side, 100 B messages",
        BenchScenario.of(4, Experiment.SMALL),
        measurement -> measurement.runWithCrash(STEPS),
        BenchReport.TimeSeries::crashLine);
  }

  /**
   * Measures throughput while the source's validator set changes every second. Picsou's evaluation
   * has no such experiment.
   */
  private List<BenchReport.TimeSeries> turnovers() {
    return measureSeries(
        "The stakes of four replicas change every second, 100 B messages",
        BenchScenario.of(List.of(40L, 30L, 20L, 10L), Experiment.SMALL),
        measurement -> measurement.runWithTurnover(STEPS, STEPS * 1_000 / SERIES_MILLIS),
        BenchReport.TimeSeries::turnoverLine);
  }

  /** A way to measure a time series of throughput, in messages per second. */
  @FunctionalInterface
  private interface SeriesRunner {
    List<Double> messagesASecond(Measurement measurement) throws IOException;
  }

  private List<BenchReport.TimeSeries> measureSeries(
      String title,
      BenchScenario scenario,
      SeriesRunner runner,
      Function<BenchReport.TimeSeries, String> line) {
    List<BenchReport.TimeSeries> allSeries = new ArrayList<>();
    for (Contender contender :
        List.of(
            MallardContender.VALIDATOR,
            MallardContender.PLAIN,
            MallardContender.SIGNED,
            MallardContender.DURABLE)) {
      try {
        Measurement measurement = new Measurement(contender, scenario, SERIES_MILLIS);
        allSeries.add(
            new BenchReport.TimeSeries(
                contender.title(), SERIES_MILLIS / STEPS, runner.messagesASecond(measurement)));
      } catch (IOException | IllegalStateException failed) {
        onFailure(contender.title(), failed);
      }
    }
    if (!allSeries.isEmpty()) {
      out.printf(Locale.ROOT, "%n%s%n%n", title);
      allSeries.forEach(series -> out.println("  " + line.apply(series)));
      out.flush();
    }
    return allSeries;
  }

  private BenchReport.ExperimentResult runExperiment(Experiment experiment) {
    Map<Cell, List<MeasurementResult>> measured = new LinkedHashMap<>();
    boolean isSlow = experiment.steps().getFirst().scenario().network().isSlow();
    int last = isSlow ? 1 : rounds;
    for (int round = isSlow || isWarm ? 1 : 0; round <= last; round++) {
      for (Experiment.Step step : experiment.steps()) {
        for (Contender contender : experiment.contenders()) {
          showProgress(experiment.title() + ": " + step.title() + ", " + contender.title());
          Optional<MeasurementResult> figures = measure(experiment, step, contender);
          List<MeasurementResult> counted =
              measured.computeIfAbsent(new Cell(step, contender), _ -> new ArrayList<>());
          if (round > 0) {
            figures.ifPresent(counted::add);
          }
        }
      }
    }
    showProgress("");
    isWarm = true;
    List<BenchReport.Row> rows = new ArrayList<>();
    measured.values().removeIf(List::isEmpty);
    measured.forEach((cell, figures) -> rows.add(row(cell, figures)));
    return new BenchReport.ExperimentResult(experiment.title(), experiment.paper(), rows);
  }

  /** Prints a progress line. On a terminal, each line replaces the previous one. */
  void showProgress(String line) {
    if (isTerminal) {
      out.print("\r" + line + "\u001b[K");
    } else if (!line.isEmpty()) {
      out.println(line);
    }
    out.flush();
  }

  /**
   * Measures one protocol in one scenario of an experiment. If that fails, prints the error and
   * returns empty, so that the other measurements continue.
   */
  private Optional<MeasurementResult> measure(
      Experiment experiment, Experiment.Step step, Contender contender) {
    int millis =
        step.scenario().network().isSlow()
            ? MILLIS_SLOW
            : contender.isSlowToSettle() ? MILLIS_WHOLE_RUN : MILLIS;
    try {
      return Optional.of(new Measurement(contender, step.scenario(), millis).run());
    } catch (IOException | IllegalStateException failed) {
      onFailure(String.join(", ", experiment.title(), step.title(), contender.title()), failed);
      return Optional.empty();
    }
  }

  private void onFailure(String what, Exception failed) {
    String cause = failed.getCause() == null ? "" : ": " + failed.getCause();
    out.printf(Locale.ROOT, "%n%s: measurement failed. %s%s%n", what, failed.getMessage(), cause);
  }

  private static BenchReport.Row row(Cell cell, List<MeasurementResult> measured) {
    List<MeasurementResult> ordered =
        measured.stream()
            .sorted(Comparator.comparingDouble(MeasurementResult::messagesPerSecond))
            .toList();
    MeasurementResult median = ordered.get((ordered.size() - 1) / 2);
    return new BenchReport.Row(
        cell.step().title(),
        cell.contender().title(),
        cell.contender().bundles(),
        cell.contender().guarantees(),
        median.messagesPerSecond(),
        ordered.getFirst().messagesPerSecond(),
        ordered.getLast().messagesPerSecond(),
        median.messagesPerSecond() * cell.step().scenario().messageBytes() / 1e6,
        median.cpuMicros(),
        median.wireBytes());
  }
}
