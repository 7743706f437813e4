package dev.mallard.testnet.bench;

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
   * The measurement time on a slow network, where few messages arrive each second and JVM warm-up
   * does not matter.
   */
  private static final int MILLIS_SLOW = 20_000;

  private static final int MILLIS_SETTLING = 10_000;
  private static final int STEPS = 50;
  private static final int COURSE_MILLIS = 10_000;

  private final PrintWriter out;
  private final Keeper keeper;
  private final int rounds;
  private final boolean isTerminal;
  private boolean isWarm;

  /** The minimum message size, which holds only the message's number. */
  public static final int MESSAGE_BYTES_MIN = Batches.NUMBER_BYTES;

  /** The size of the largest message that fits in a frame. */
  public static final int MESSAGE_BYTES_MAX = Batches.MESSAGE_BYTES_MAX;

  /** Saves partial results, because a run is long and the user may interrupt it. */
  @FunctionalInterface
  public interface Keeper {
    /** Saves a report of all experiments that have finished. */
    void keep(BenchReport report) throws IOException;
  }

  /** One combination of an experiment's step and a contender. */
  private record Cell(Experiment.Step step, Contender contender) {}

  /**
   * Creates a benchmark runner.
   *
   * @param out receives progress and results
   * @param keeper called after each experiment
   * @param rounds how often each combination is measured; the combinations alternate. The first
   *     experiment has an extra, uncounted round to warm up the JVM. A slow network gets a single
   *     round
   * @param isTerminal whether {@code out} understands escape codes
   */
  public Bench(PrintWriter out, Keeper keeper, int rounds, boolean isTerminal) {
    this.isTerminal = isTerminal;
    this.out = out;
    this.keeper = keeper;
    this.rounds = rounds;
  }

  /** Runs a single experiment on two clusters, with one step for each message size. */
  public BenchReport quick(List<Integer> messageBytes, int replicas, Network network)
      throws IOException {
    return run(Experiment.quick(messageBytes, replicas, network), false);
  }

  /**
   * Runs all experiments of Picsou's evaluation, and the time series for crashes and stake
   * turnover.
   */
  public BenchReport full() throws IOException {
    return run(Experiment.full(), true);
  }

  private BenchReport run(List<Experiment> experiments, boolean hasCourses) throws IOException {
    List<BenchReport.Answer> answers = new ArrayList<>();
    for (Experiment experiment : experiments) {
      Optional<String> obstacle =
          experiment.steps().stream()
              .flatMap(step -> step.scene().network().obstacle().stream())
              .findFirst();
      if (obstacle.isEmpty()) {
        BenchReport.Answer answer = answer(experiment);
        BenchText.print(answer, out);
        answers.add(answer);
        keeper.keep(report(answers, List.of(), List.of()));
      } else {
        out.printf(Locale.ROOT, "%n%s: left out. %s%n", experiment.title(), obstacle.orElseThrow());
      }
    }
    return hasCourses
        ? report(answers, crashes(), turnovers())
        : report(answers, List.of(), List.of());
  }

  private static BenchReport report(
      List<BenchReport.Answer> answers,
      List<BenchReport.Course> crashes,
      List<BenchReport.Course> turnovers) {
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
        List.copyOf(answers),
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

  private List<BenchReport.Course> crashes() {
    return courses(
        "One of four replicas dies on each side, messages of 100 B",
        Scene.of(4, Experiment.SMALL),
        measurement -> measurement.runWithCrash(STEPS),
        BenchReport.Course::crashLine);
  }

  /**
   * Measures throughput while the source's validator set changes every second. Picsou's evaluation
   * has no such experiment.
   */
  private List<BenchReport.Course> turnovers() {
    return courses(
        "The stake of four replicas changes hands every second, messages of 100 B",
        Scene.of(List.of(40L, 30L, 20L, 10L), Experiment.SMALL),
        measurement -> measurement.runWithTurnover(STEPS, STEPS * 1_000 / COURSE_MILLIS),
        BenchReport.Course::turnoverLine);
  }

  /** A way to measure a time series of throughput, in messages per second. */
  @FunctionalInterface
  private interface Way {
    List<Double> messagesASecond(Measurement measurement) throws IOException;
  }

  private List<BenchReport.Course> courses(
      String title, Scene scene, Way way, Function<BenchReport.Course, String> line) {
    List<BenchReport.Course> courses = new ArrayList<>();
    for (Contender contender :
        List.of(
            MallardContender.VALIDATOR,
            MallardContender.PLAIN,
            MallardContender.SIGNED,
            MallardContender.DURABLE)) {
      try {
        Measurement measurement = new Measurement(contender, scene, COURSE_MILLIS);
        courses.add(
            new BenchReport.Course(
                contender.title(), COURSE_MILLIS / STEPS, way.messagesASecond(measurement)));
      } catch (IOException | IllegalStateException failed) {
        onFailure(contender.title(), failed);
      }
    }
    if (!courses.isEmpty()) {
      out.printf(Locale.ROOT, "%n%s%n%n", title);
      courses.forEach(course -> out.println("  " + line.apply(course)));
      out.flush();
    }
    return courses;
  }

  private BenchReport.Answer answer(Experiment experiment) {
    Map<Cell, List<Figures>> measured = new LinkedHashMap<>();
    boolean isSlow = experiment.steps().getFirst().scene().network().isSlow();
    int last = isSlow ? 1 : rounds;
    for (int round = isSlow || isWarm ? 1 : 0; round <= last; round++) {
      for (Experiment.Step step : experiment.steps()) {
        for (Contender contender : experiment.contenders()) {
          showProgress(experiment.title() + ": " + step.title() + ", " + contender.title());
          Optional<Figures> figures = measured(experiment, step, contender);
          List<Figures> counted =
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
    return new BenchReport.Answer(experiment.title(), experiment.paper(), rows);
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
   * Measures one contender in one step. A failure is printed and gives an empty result, so that the
   * other measurements continue.
   */
  private Optional<Figures> measured(
      Experiment experiment, Experiment.Step step, Contender contender) {
    int millis =
        step.scene().network().isSlow()
            ? MILLIS_SLOW
            : contender.isSlowToSettle() ? MILLIS_SETTLING : MILLIS;
    try {
      return Optional.of(new Measurement(contender, step.scene(), millis).run());
    } catch (IOException | IllegalStateException failed) {
      onFailure(String.join(", ", experiment.title(), step.title(), contender.title()), failed);
      return Optional.empty();
    }
  }

  private void onFailure(String what, Exception failed) {
    String cause = failed.getCause() == null ? "" : ": " + failed.getCause();
    out.printf(Locale.ROOT, "%n%s: no figures. %s%s%n", what, failed.getMessage(), cause);
  }

  private static BenchReport.Row row(Cell cell, List<Figures> measured) {
    List<Figures> ordered =
        measured.stream().sorted(Comparator.comparingDouble(Figures::messagesASecond)).toList();
    Figures median = ordered.get((ordered.size() - 1) / 2);
    return new BenchReport.Row(
        cell.step().title(),
        cell.contender().title(),
        cell.contender().bundles(),
        cell.contender().guarantees(),
        median.messagesASecond(),
        ordered.getFirst().messagesASecond(),
        ordered.getLast().messagesASecond(),
        median.messagesASecond() * cell.step().scene().messageBytes() / 1e6,
        median.cpuMicros(),
        median.wireBytes());
  }
}
