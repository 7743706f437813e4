package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.network.Network;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/** The measurements that a run takes, and their order. */
public final class BenchPlan {
  private static final int FULL_ROUNDS = 3;

  private final List<Experiment> experiments;
  private final Selection selection;
  private final int defaultRounds;

  /** The selected cells, each with a description for progress and failures. */
  private final Map<Cell, String> cells = new LinkedHashMap<>();

  /** The user's choices. An empty list selects the default. */
  public record Selection(
      List<Topic> topics,
      List<Protocol> protocols,
      List<Integer> replicas,
      OptionalInt rounds,
      boolean skipsChains) {}

  /** One measurement. Rounds are numbered from 1. */
  record Task(Cell cell, int round, String title) {}

  private BenchPlan(List<Experiment> experiments, Selection selection, int defaultRounds) {
    this.experiments = experiments;
    this.selection = selection;
    this.defaultRounds = defaultRounds;
    for (Experiment experiment : experiments) {
      for (Experiment.Step step : experiment.steps()) {
        for (Protocol protocol : experiment.protocols()) {
          select(experiment.topic(), step.cell(protocol), experiment.title() + ", " + step.title());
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
          "these options select no measurement; see docs/BENCHMARKS.md for the experiments");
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
        1);
  }

  /**
   * Plans the selected part of the full benchmark.
   *
   * @throws IllegalArgumentException if nothing is selected, or no experiment has a selected
   *     cluster size
   */
  public static BenchPlan full(Selection selection) {
    BenchPlan plan = new BenchPlan(Experiment.full(), selection, FULL_ROUNDS);
    for (int replicas : selection.replicas()) {
      if (!plan.tasks().containsKey(replicas)) {
        throw new IllegalArgumentException(
            "no selected experiment has " + replicas + " replicas per cluster");
      }
    }
    return plan;
  }

  private void select(Topic topic, Cell cell, String title) {
    if (includes(selection.topics(), topic)
        && includes(selection.protocols(), cell.protocol())
        && includes(selection.replicas(), cell.replicas())) {
      String protocol = ": " + cell.protocol().contender().title();
      if (cell.load() > 0) {
        cells.putIfAbsent(
            cell.unlimited(),
            "capacity of " + cell.replicas() + " replicas per cluster" + protocol);
      }
      cells.putIfAbsent(cell, title + protocol);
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
   * Returns the tasks for each cluster size. A round measures every cell once before the next round
   * begins.
   */
  Map<Integer, List<Task>> tasks() {
    Map<Integer, List<Task>> tasks = new TreeMap<>();
    cells.forEach((cell, title) -> {
      for (int round = 1; round <= rounds(cell); round++) {
        tasks
            .computeIfAbsent(cell.replicas(), _ -> new ArrayList<>())
            .add(new Task(cell, round, title));
      }
    });
    tasks.values().forEach(group -> group.sort(Comparator.comparingInt(Task::round)));
    return tasks;
  }

  private int rounds(Cell cell) {
    return cell.kind() == Cell.Kind.THROUGHPUT
        ? selection.rounds().orElse(cell.scenario().network().isSlow() ? 1 : defaultRounds)
        : 1;
  }
}
