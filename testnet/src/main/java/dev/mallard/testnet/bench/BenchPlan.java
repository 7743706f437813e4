package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.chains.ChainsRound;
import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.bench.report.BenchSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** The measurements that a run takes, and their order. */
public final class BenchPlan {
  private static final int FULL_ROUNDS = 3;
  private static final int SHORT_TRANSFERS = 1_000;

  private final List<Experiment> experiments;
  private final Selection selection;
  private final int defaultRounds;
  private final boolean isShort;

  private final Set<Cell> cells = new LinkedHashSet<>();
  private final Set<Cell> headlines = new HashSet<>();

  /**
   * The description of each {@link Cell}. A resumed run finds its saved failures by these texts, so
   * they do not depend on which experiments the user has selected.
   */
  private final Map<Cell, String> titles = new HashMap<>();

  /** The user's choices. An empty list selects the default. */
  public record Selection(
      List<Topic> topics,
      List<Protocol> protocols,
      List<Integer> replicas,
      OptionalInt rounds,
      boolean skipsChains) {}

  /**
   * One measurement. {@code round} says which repetition of the {@link Cell} it is, counted from 1.
   */
  record Task(Cell cell, int round, String title) {
    String name() {
      return title + ", round " + round;
    }
  }

  private BenchPlan(
      List<Experiment> experiments, Selection selection, int defaultRounds, boolean isShort) {
    this.isShort = isShort;
    this.experiments = experiments;
    this.selection = selection;
    this.defaultRounds = defaultRounds;
    for (Experiment experiment : experiments) {
      for (Experiment.Step step : experiment.steps()) {
        for (Protocol protocol : experiment.protocols()) {
          Cell cell = step.cell(protocol);
          select(experiment.topic(), cell, experiment.title() + ", " + step.title());
          if (isSelected(experiment) && experiment.isHeadline(cell)) {
            headlines.add(cell);
          }
        }
      }
    }
    for (Cell cell : Cell.series()) {
      select(
          Topic.SERIES,
          cell,
          cell.kind() == Cell.Kind.CRASH ? "crash during the run" : "validator set changes");
    }
    if (cells.isEmpty()
        && (chainRounds() == 0
            || !selection.protocols().isEmpty()
            || !selection.replicas().isEmpty())) {
      throw new IllegalArgumentException(
          "these options select no measurement; see docs/internals/BENCHMARKS.md");
    }
  }

  /** Plans one experiment over the given message sizes. Kafka runs only if it is selected. */
  public static BenchPlan quick(
      List<Integer> messageBytes, int replicas, Network network, Selection chosen) {
    List<Protocol> protocols =
        chosen.protocols().isEmpty()
            ? Experiment.withoutKafka(List.of(Protocol.values()))
            : chosen.protocols();
    return new BenchPlan(
        Experiment.quick(messageBytes, replicas, network),
        new Selection(
            List.of(Topic.SIZES, Topic.CHAINS),
            protocols,
            List.of(),
            chosen.rounds(),
            chosen.skipsChains()),
        1,
        /* isShort= */ false);
  }

  /**
   * Plans the selected part of the full benchmark.
   *
   * @throws IllegalArgumentException if nothing is selected, or no experiment has a selected
   *     cluster size
   */
  public static BenchPlan full(Selection selection) {
    BenchPlan plan = new BenchPlan(Experiment.full(), selection, FULL_ROUNDS, /* isShort= */ false);
    for (int replicas : selection.replicas()) {
      if (!plan.tasks().containsKey(replicas)) {
        throw new IllegalArgumentException(
            "no selected experiment has " + replicas + " replicas per cluster");
      }
    }
    return plan;
  }

  /** Returns the same measurements with short warm-ups, samples and bursts. */
  public BenchPlan shortened() {
    return new BenchPlan(experiments, selection, defaultRounds, /* isShort= */ true);
  }

  boolean isShort() {
    return isShort;
  }

  /** Returns the transfers each way in a burst on real chains. */
  public int transfers() {
    return isShort ? SHORT_TRANSFERS : ChainsRound.TRANSFERS;
  }

  /**
   * Returns the report's notes on the accuracy and the measurements that a shortened benchmark
   * gives up.
   */
  List<String> shortcuts() {
    List<String> notes = new ArrayList<>();
    if (isShort) {
      notes.add(BenchSummary.SHORTENED);
      notes.add(
          "given up: warm-up until the JIT compiler is idle, which understates Mallard more than the baselines");
      notes.add("given up: half of each sample's length on loopback, which adds noise");
      if (chainRounds() > 0) {
        notes.add(
            "given up: the latency of single transfers, and bursts of "
                + ChainsRound.TRANSFERS
                + "; with "
                + SHORT_TRANSFERS
                + ", nodes are colder and finality takes more of the time");
      }
    }
    return notes;
  }

  private void select(Topic topic, Cell cell, String title) {
    titles.putIfAbsent(cell, title + ": " + cell.protocol().contender().title());
    if (includes(selection.topics(), topic)
        && includes(selection.protocols(), cell.protocol())
        && includes(selection.replicas(), cell.replicas())) {
      cells.add(cell);
    }
  }

  private static <T> boolean includes(List<T> chosen, T value) {
    return chosen.isEmpty() || chosen.contains(value);
  }

  /** Returns all experiments that the report can contain, whether selected or not. */
  List<Experiment> experiments() {
    return experiments;
  }

  boolean isSelected(Experiment experiment) {
    return includes(selection.topics(), experiment.topic());
  }

  /** Returns whether the user named the experiments, so that skipping one is a failure. */
  boolean isExplicit() {
    return !selection.topics().isEmpty();
  }

  int chainRounds() {
    return selection.skipsChains() || !includes(selection.topics(), Topic.CHAINS)
        ? 0
        : selection.rounds().orElse(defaultRounds);
  }

  /**
   * Returns the ordered tasks for each cluster size. Every {@link Cell} is measured once before any
   * is repeated, and the loads of one protocol follow each other. Kafka comes last if it is
   * measured only once, because a failure needs a new JVM, in which later protocols would have to
   * warm up again.
   */
  Map<Integer, List<Task>> tasks() {
    Map<Integer, List<Task>> tasks = new TreeMap<>();
    cells.forEach(cell -> {
      for (int round = 1; round <= rounds(cell); round++) {
        tasks
            .computeIfAbsent(cell.replicas(), _ -> new ArrayList<>())
            .add(new Task(cell, round, Objects.requireNonNull(titles.get(cell))));
      }
    });
    List<Cell> listed = List.copyOf(cells);
    Comparator<Task> order =
        Comparator.comparing(
                (Task task) -> task.cell().protocol() == Protocol.KAFKA && rounds(task.cell()) == 1)
            .thenComparingInt(Task::round)
            .thenComparingInt(task -> listed.indexOf(task.cell().unlimited()));
    tasks.values().forEach(group -> group.sort(order));
    return tasks;
  }

  private int rounds(Cell cell) {
    return cell.kind() == Cell.Kind.THROUGHPUT
        ? selection.rounds().orElse(headlines.contains(cell) ? defaultRounds : 1)
        : 1;
  }
}
