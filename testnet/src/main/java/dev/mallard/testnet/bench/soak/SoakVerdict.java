package dev.mallard.testnet.bench.soak;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.chain.BundleLimits;
import dev.mallard.testnet.bench.report.Spread;
import dev.mallard.testnet.demo.report.Scorecard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;

/**
 * Judges a soak's samples. It ignores the start of the run, during which stores and caches fill,
 * and compares the two halves of the rest for each node.
 *
 * @param messages the length of the run
 * @param retention the nodes' {@code delivery.retention-bundles}
 */
record SoakVerdict(long messages, int retention) {
  /** The memory that operators are told to provide. */
  private static final int MEMORY_MIB_MAX = 512;

  private static final double MEMORY_GROWTH_MAX = 1.1;
  private static final double RESTART_FACTOR_MAX = 1.25;

  /** A node polls its chain and redials its peers on timers, which adds noise to a restart. */
  private static final double RESTART_NOISE_SECONDS = 0.5;

  /** The fewest messages over which growth stands out from the cycle of flushes and compactions. */
  private static final long JUDGED_MESSAGES_MIN = 300_000;

  /** The number of quacked bundles that a source node keeps. */
  private static final long SOURCE_RETENTION = C3bParameters.HELD_AHEAD_MAX;

  private static final int TIMELINE_STEPS = 10;

  /** One node's resident memory and data folder, when the given number of messages had arrived. */
  record Sample(String node, long received, double memoryMiB, double diskMiB) {}

  /** One node's figure in the earlier and the later half. */
  private record Change(String node, Spread early, Spread late) {}

  /** Returns the number of messages after which both sides prune, with a margin of 1/4. */
  private long filled() {
    return 5L * BundleLimits.V1.entriesMax() * Math.max(retention, SOURCE_RETENTION) / 4;
  }

  private long start() {
    return Math.max(filled(), 2 * messages / 5);
  }

  private long half() {
    return (messages - start()) / 2;
  }

  void judgeResources(List<Sample> samples, Scorecard card) {
    timeline("Peak resident memory of a node", samples, Sample::memoryMiB, card);
    timeline(
        "Peak data folder of a node, with delivery.retention-bundles = " + retention,
        samples,
        Sample::diskMiB,
        card);
    Spread memory = Spread.of(samples, Sample::memoryMiB);
    card.check(
        "every node stays within " + MEMORY_MIB_MAX + " MiB",
        memory.min() > 0 && memory.max() <= MEMORY_MIB_MAX,
        memory.min() > 0
            ? "peak " + Math.round(memory.max()) + " MiB"
            : "resident memory is not available on this system");
    if (messages - start() < JUDGED_MESSAGES_MIN) {
      card.section("Growth of memory and disk is NOT judged: the run is too short");
      card.figure(
          "needed with this retention", (double) (filled() + JUDGED_MESSAGES_MIN), "messages");
      return;
    }
    judge(
        "memory is flat (median)",
        changes(samples, Sample::memoryMiB),
        Spread::median,
        early -> early * MEMORY_GROWTH_MAX,
        card);
    // A store that never prunes grows by at least the payload, which is twice this allowance.
    double allowance = 0.5 * half() * SoakTraffic.PAYLOAD_BYTES / (1 << 20);
    judge(
        "disk is bounded (peak)",
        changes(samples, Sample::diskMiB),
        Spread::max,
        early -> early + allowance,
        card);
  }

  /** Returns each node's change, or nothing if a node lacks samples in either half. */
  private List<Change> changes(List<Sample> samples, ToDoubleFunction<Sample> figure) {
    List<Change> changes = new ArrayList<>();
    for (String node : samples.stream().map(Sample::node).distinct().toList()) {
      List<Sample> own = samples.stream().filter(sample -> sample.node().equals(node)).toList();
      List<Sample> early = between(own, start(), start() + half());
      List<Sample> late = between(own, start() + half(), messages);
      if (early.isEmpty() || late.isEmpty()) {
        return List.of();
      }
      changes.add(new Change(node, Spread.of(early, figure), Spread.of(late, figure)));
    }
    return changes;
  }

  private void judge(
      String claim,
      List<Change> changes,
      ToDoubleFunction<Spread> figure,
      DoubleUnaryOperator limit,
      Scorecard card) {
    if (changes.isEmpty()) {
      card.check(claim, false, "too few samples");
      return;
    }
    ToDoubleFunction<Change> excess =
        change ->
            figure.applyAsDouble(change.late())
                - limit.applyAsDouble(figure.applyAsDouble(change.early()));
    Change worst = Collections.max(changes, Comparator.comparingDouble(excess));
    double early = figure.applyAsDouble(worst.early());
    card.check(
        claim,
        excess.applyAsDouble(worst) <= 0,
        String.format(
            Locale.ROOT,
            "worst is %s: %.0f MiB from message %,d, then %.0f from %,d; limit %.0f",
            worst.node(),
            early,
            start(),
            figure.applyAsDouble(worst.late()),
            start() + half(),
            limit.applyAsDouble(early)));
  }

  /**
   * Compares the median times from a node's start until it is ready, early in the run and at its
   * end.
   */
  static void judgeRestart(String side, Spread early, Spread late, Scorecard card) {
    double limit = early.median() * RESTART_FACTOR_MAX + RESTART_NOISE_SECONDS;
    card.check(
        "a " + side + " node restarts as fast at the end",
        late.median() <= limit,
        String.format(
            Locale.ROOT,
            "%s s at first, %s s at the end; limit %.2f",
            early.text(),
            late.text(),
            limit));
  }

  private void timeline(
      String title, List<Sample> samples, ToDoubleFunction<Sample> figure, Scorecard card) {
    card.section(title);
    for (int step = 0; step < TIMELINE_STEPS; step++) {
      long end = messages * (step + 1) / TIMELINE_STEPS;
      between(samples, messages * step / TIMELINE_STEPS, end).stream()
          .mapToDouble(figure)
          .max()
          .ifPresent(peak ->
              card.figure(String.format(Locale.ROOT, "up to message %,d", end), peak, "MiB"));
    }
  }

  private static List<Sample> between(List<Sample> samples, long after, long upTo) {
    return samples.stream()
        .filter(sample -> sample.received() > after && sample.received() <= upTo)
        .toList();
  }
}
