package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.report.BenchReport;
import dev.mallard.testnet.bench.report.BenchSummary;
import dev.mallard.testnet.bench.report.Spread;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects a run's measurements, and converts them to and from a report. */
final class Results {
  private final List<Experiment> experiments;
  private final String machine;
  private final Map<Cell, Map<Integer, BenchReport.Round>> rounds = new HashMap<>();
  private final Map<Cell, BenchReport.TimeSeries> series = new LinkedHashMap<>();
  private final List<BenchReport.RealPath> chains = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>(List.of(BenchSummary.UNFINISHED));
  private final List<String> failures = new ArrayList<>();
  private final List<String> savedFailures = new ArrayList<>();

  /** The experiments to report. Others are omitted even if they share a measured cell. */
  private final Set<String> titles = new HashSet<>();

  Results(BenchPlan plan, String machine) {
    this.experiments = plan.experiments();
    this.machine = machine;
    notes.addAll(plan.shortcuts());
    experiments.stream()
        .filter(plan::isSelected)
        .forEach(experiment -> titles.add(experiment.title()));
  }

  /**
   * Takes over the measurements of a saved run. Its failures stay in the report until {@link
   * #onRetried} is called for them.
   *
   * @throws IllegalArgumentException if the results are not comparable, or saving would lose some
   */
  void resume(BenchReport saved) {
    if (!saved.machine().equals(machine)) {
      throw new IllegalArgumentException(
          "cannot resume a run from \"" + saved.machine() + "\" on \"" + machine + "\"");
    }
    if (saved.notes().contains(BenchSummary.SHORTENED) != notes.contains(BenchSummary.SHORTENED)) {
      throw new IllegalArgumentException(
          "cannot resume: shortened and full-length rounds are not comparable; use a new file");
    }
    for (BenchReport.ExperimentResult result : saved.answers()) {
      titles.add(result.title());
      for (BenchReport.Row row : result.rows()) {
        Cell cell = cellOf(result.title(), row);
        row.rounds().forEach(round -> add(cell, round));
      }
    }
    for (Cell cell : Cell.series()) {
      (cell.kind() == Cell.Kind.CRASH ? saved.crashes() : saved.turnovers())
          .stream()
              .filter(each -> each.contender().equals(cell.protocol().contender().title()))
              .forEach(each -> series.put(cell, each));
    }
    chains.addAll(saved.realPathRounds());
    notes.addAll(saved.notes());
    savedFailures.addAll(saved.failures());
  }

  /**
   * Records that a measurement has succeeded. The saved run's failures of that measurement, whose
   * texts start with {@code prefix}, are then reported only as notes.
   */
  void onRetried(String prefix) {
    List<String> retried =
        savedFailures.stream().filter(failure -> failure.startsWith(prefix)).toList();
    savedFailures.removeAll(retried);
    notes.removeIf(note -> note.startsWith(prefix));
    retried.forEach(failure -> note(BenchSummary.RETRIED + failure));
  }

  private Cell cellOf(String title, BenchReport.Row row) {
    return experiments.stream()
        .filter(experiment -> experiment.title().equals(title))
        .flatMap(experiment ->
            experiment.steps().stream()
                .filter(step -> step.title().equals(row.step()))
                .flatMap(step -> experiment.protocols().stream().map(step::cell)))
        .filter(cell -> cell.protocol().contender().title().equals(row.contender()))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "cannot resume: this command does not measure \""
                    + title
                    + ", "
                    + row.step()
                    + "\"; repeat the saved run's options"));
  }

  boolean has(BenchPlan.Task task) {
    return series.containsKey(task.cell()) || round(task.cell(), task.round()).isPresent();
  }

  /**
   * Returns the delivered messages per second in the given repetition of a cell's measurement, or 0
   * if it was not taken.
   */
  double goodput(Cell cell, int number) {
    return round(cell, number).map(BenchReport.Round::messagesASecond).orElse(0.0);
  }

  private Optional<BenchReport.Round> round(Cell cell, int number) {
    return Optional.ofNullable(rounds.getOrDefault(cell, Map.of()).get(number));
  }

  int chainRounds() {
    return chains.size();
  }

  void add(BenchPlan.Task task, Meter.Reading reading) {
    Cell cell = task.cell();
    note(
        cell.replicas()
            + " replicas per cluster: one JVM for "
            + 2 * cell.replicas()
            + " nodes, "
            + reading.jvm());
    reading
        .result()
        .ifPresentOrElse(
            result ->
                add(
                    cell,
                    new BenchReport.Round(
                        task.round(),
                        result.messagesPerSecond(),
                        result.cpuMicros(),
                        result.wireBytes(),
                        result.crossings(),
                        result.compiling())),
            () ->
                series.put(
                    cell,
                    new BenchReport.TimeSeries(
                        cell.protocol().contender().title(),
                        BenchWorker.SERIES_STEP_MILLIS,
                        reading.series())));
  }

  void add(BenchReport.RealPath measured) {
    chains.add(measured);
  }

  private void add(Cell cell, BenchReport.Round round) {
    rounds.computeIfAbsent(cell, _ -> new TreeMap<>()).put(round.number(), round);
  }

  void note(String note) {
    notes.add(note);
  }

  void fail(String failure) {
    failures.add(failure);
  }

  /** Records that every measurement of the plan has been tried. */
  void finish() {
    notes.remove(BenchSummary.UNFINISHED);
  }

  BenchReport report() {
    return new BenchReport(
        machine,
        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
        experiments.stream()
            .filter(experiment -> titles.contains(experiment.title()))
            .map(this::result)
            .filter(result -> !result.rows().isEmpty())
            .toList(),
        series(Cell.Kind.CRASH),
        series(Cell.Kind.TURNOVER),
        chains.stream()
            .sorted(Comparator.comparingDouble(BenchSummary::shareOfChains))
            .skip(Math.max(0, chains.size() - 1) / 2)
            .findFirst()
            .map(median -> median.withLatencyOf(chains.getFirst())),
        List.copyOf(chains),
        List.copyOf(notes),
        Stream.concat(savedFailures.stream(), failures.stream()).toList());
  }

  private List<BenchReport.TimeSeries> series(Cell.Kind kind) {
    return series.entrySet().stream()
        .filter(each -> each.getKey().kind() == kind)
        .map(Map.Entry::getValue)
        .toList();
  }

  private BenchReport.ExperimentResult result(Experiment experiment) {
    List<BenchReport.Row> rows = new ArrayList<>();
    for (Experiment.Step step : experiment.steps()) {
      for (Protocol protocol : experiment.protocols()) {
        Map<Integer, BenchReport.Round> measured = rounds.get(step.cell(protocol));
        if (measured != null) {
          rows.add(row(step, protocol.contender(), List.copyOf(measured.values())));
        }
      }
    }
    return new BenchReport.ExperimentResult(experiment.title(), experiment.paper(), rows);
  }

  private static BenchReport.Row row(
      Experiment.Step step, Contender contender, List<BenchReport.Round> measured) {
    Spread rate = Spread.of(measured, BenchReport.Round::messagesASecond);
    // The limit that the bandwidth puts on throughput applies only if every replica receives every
    // byte.
    double bound = contender.isLossless() ? step.scenario().network().boundMegabytes() : 0;
    return new BenchReport.Row(
        step.title(),
        contender.title(),
        contender.bundles(),
        contender.guarantees(),
        rate.median(),
        rate.min(),
        rate.max(),
        rate.median() * step.scenario().messageBytes() / 1e6,
        Spread.of(measured, BenchReport.Round::cpuMicros).median(),
        Spread.of(measured, BenchReport.Round::wireBytes).median(),
        bound,
        measured);
  }
}
