package dev.mallard.testnet.bench.soak;

import dev.mallard.chain.BundleLimits;
import dev.mallard.node.store.FamilySize;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.testnet.bench.report.Spread;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks the samples of a soak test against limits. Growth is measured from a baseline, the point
 * by which stores and caches have filled. The reachable heap and the undeleted records get tight
 * limits. File sizes and resident memory rise and fall with compactions and garbage collections, so
 * their limits are wide enough for a sample at any moment.
 *
 * @param messages the length of the run
 * @param retention the nodes' {@code delivery.retention-bundles}
 */
record SoakVerdict(long messages, int retention) {
  /** The memory that operators are told to provide. */
  private static final int MEMORY_MIB_MAX = 512;

  /**
   * The limit on the smaller of the two rises in resident memory between three periods of the run.
   * A leak raises the memory in every period, whereas a resized heap raises it only once.
   */
  private static final double SUSTAINED_GROWTH_PERCENT_MAX = 5;

  private static final double TOTAL_GROWTH_PERCENT_MAX = 25;
  private static final int PERIODS = 3;

  /**
   * The most that live data may grow for each message. It is less than a boxed number and a
   * reference to it, so even that small a leak fails the check.
   */
  private static final double LIVE_BYTES_PER_MESSAGE_MAX = 16;

  private static final double MIB = 1 << 20;

  /**
   * The largest allowed write-ahead log. It exceeds the configured limit, because reaching that
   * limit only starts a flush, and writes continue until the flush ends.
   */
  private static final double WAL_MIB_MAX =
      (StoreLimits.defaults().walBytesMax() + StoreLimits.defaults().writeBuffersBytes()) / MIB;

  /**
   * The disk space allowed besides the live records. It covers RocksDB's level 0, where four
   * memtables of each column family await compaction, and RocksDB's native library.
   */
  private static final double FILES_OVERHEAD_MIB = 128;

  /**
   * The disk space allowed for each byte of live records. It is double, because a compaction keeps
   * its input files until its output is complete.
   */
  private static final double FILES_PER_LIVE_BYTE = 2;

  private static final double RESTART_FACTOR_MAX = 1.25;

  /**
   * The extra time that a late restart may take. A node polls its chain and redials its peers on
   * timers, which makes restart times vary.
   */
  private static final double RESTART_NOISE_SECONDS = 0.5;

  /** The fewest messages over which growth stands out from noise. */
  private static final long JUDGED_MESSAGES_MIN = 300_000;

  /** The number of quacked bundles that a source node keeps. */
  private static final long SOURCE_RETENTION = C3bParameters.HELD_AHEAD_MAX;

  private static final int TIMELINE_STEPS = 10;

  /**
   * One node's resident memory, data folder and write-ahead log, when the given number of messages
   * had arrived.
   */
  record Sample(String node, long received, double memoryMiB, double diskMiB, double walMiB) {}

  /** One node's reachable heap and undeleted records, with no message in flight. */
  record LiveData(String node, long received, double heapMiB, Map<String, FamilySize> families) {
    double storeMiB() {
      return families.values().stream().mapToLong(FamilySize::bytes).sum() / MIB;
    }
  }

  /** All measurements of one node. */
  private record History(String node, List<Sample> samples, LiveData early, LiveData late) {}

  /** A measured value and its limit. */
  private record Reading(String subject, double value, double limit) {}

  /**
   * Returns the number of messages after which the nodes of both chains delete old bundles, so that
   * their stores stop growing. It includes a margin of 1/4.
   */
  private long filled() {
    return 5L * BundleLimits.V1.entriesMax() * Math.max(retention, SOURCE_RETENTION) / 4;
  }

  private boolean isLongEnough() {
    return messages >= filled() + JUDGED_MESSAGES_MIN;
  }

  /** Returns the number of messages from which growth is measured. */
  long baseline() {
    return isLongEnough()
        ? Math.max(filled(), 2 * messages / 5)
        : (Soak.FIRST_MESSAGES + messages) / 2;
  }

  /**
   * Adds the figures and checks. A complete run has each node's live data twice: at the baseline
   * and at the end.
   */
  void judgeResources(List<Sample> samples, List<LiveData> live, Scorecard card) {
    timeline("Peak resident memory of a node", samples, Sample::memoryMiB, card);
    timeline(
        "Peak data folder of a node, with delivery.retention-bundles = " + retention,
        samples,
        Sample::diskMiB,
        card);
    liveFigures("Live heap of a node", live, LiveData::heapMiB, card);
    liveFigures("Live records of a node", live, LiveData::storeMiB, card);
    Spread memory = Spread.of(samples, Sample::memoryMiB);
    card.check(
        "every node stays within " + MEMORY_MIB_MAX + " MiB",
        memory.min() > 0 && memory.max() <= MEMORY_MIB_MAX,
        memory.min() > 0
            ? "peak " + Math.round(memory.max()) + " MiB"
            : "resident memory is not available on this system");
    check(
        "the write-ahead log is bounded",
        "MiB",
        samples.stream().map(sample -> new Reading(sample.node(), sample.walMiB(), WAL_MIB_MAX)),
        card);
    if (!isLongEnough()) {
      card.section("Growth of memory and disk is NOT judged: the run is too short");
      card.figure(
          "needed with this retention", (double) (filled() + JUDGED_MESSAGES_MIN), "messages");
      return;
    }
    List<History> nodes = new ArrayList<>();
    for (String node : samples.stream().map(Sample::node).distinct().toList()) {
      List<Sample> own = samples.stream().filter(sample -> sample.node().equals(node)).toList();
      List<LiveData> ends = live.stream().filter(data -> data.node().equals(node)).toList();
      if (ends.size() < 2 || periods(own).anyMatch(List::isEmpty)) {
        card.check("growth is measured", false, "too few samples of " + node);
        return;
      }
      nodes.add(new History(node, own, ends.getFirst(), ends.getLast()));
    }
    check("resident memory is flat", "%", nodes.stream().flatMap(this::residentGrowth), card);
    check(
        "the live heap is flat",
        "B a message",
        nodes.stream().map(node -> liveGrowth(node, LiveData::heapMiB)),
        card);
    check(
        "the live records are flat",
        "B a message",
        nodes.stream().map(node -> liveGrowth(node, LiveData::storeMiB)),
        card);
    check(
        "every column family is pruned",
        "more rows",
        nodes.stream().flatMap(this::rowGrowth),
        card);
    check("the other files are bounded", "MiB", nodes.stream().map(SoakVerdict::peakFiles), card);
  }

  private Stream<List<Sample>> periods(List<Sample> samples) {
    long length = (messages - baseline()) / PERIODS;
    return IntStream.range(0, PERIODS)
        .mapToObj(i -> between(samples, baseline() + i * length, baseline() + (i + 1) * length));
  }

  private Stream<Reading> residentGrowth(History node) {
    double[] medians =
        periods(node.samples())
            .mapToDouble(period -> Spread.of(period, Sample::memoryMiB).median())
            .toArray();
    String subject =
        String.format(
            Locale.ROOT,
            "%s (%.0f, %.0f, %.0f MiB)",
            node.node(),
            medians[0],
            medians[1],
            medians[2]);
    double sustained = Math.min(medians[1] - medians[0], medians[2] - medians[1]);
    return Stream.of(
        new Reading(
            subject + ", smaller rise", 100 * sustained / medians[0], SUSTAINED_GROWTH_PERCENT_MAX),
        new Reading(
            subject + ", total rise",
            100 * (medians[2] / medians[0] - 1),
            TOTAL_GROWTH_PERCENT_MAX));
  }

  private static Reading liveGrowth(History node, ToDoubleFunction<LiveData> mebibytes) {
    double bytes =
        MIB * (mebibytes.applyAsDouble(node.late()) - mebibytes.applyAsDouble(node.early()));
    return new Reading(
        node.node(),
        bytes / (node.late().received() - node.early().received()),
        LIVE_BYTES_PER_MESSAGE_MAX);
  }

  /**
   * Returns the growth in rows of each column family. The limit is the number of bundles that a
   * node retains, because the stream of receipts has only about one bundle a block, and may not
   * have reached that number yet.
   */
  private Stream<Reading> rowGrowth(History node) {
    return node.late().families().entrySet().stream()
        .map(family -> {
          FamilySize early = Objects.requireNonNull(node.early().families().get(family.getKey()));
          return new Reading(
              node.node() + ", " + family.getKey(),
              (double) (family.getValue().rows() - early.rows()),
              (double) Math.max(retention, SOURCE_RETENTION));
        });
  }

  private static Reading peakFiles(History node) {
    return new Reading(
        node.node(),
        Spread.of(node.samples(), sample -> sample.diskMiB() - sample.walMiB()).max(),
        FILES_OVERHEAD_MIB + FILES_PER_LIVE_BYTE * node.early().storeMiB());
  }

  private static void check(String claim, String unit, Stream<Reading> readings, Scorecard card) {
    Reading worst =
        readings
            .max(Comparator.comparingDouble(reading -> reading.value() / reading.limit()))
            .orElseThrow();
    card.check(
        claim,
        worst.value() <= worst.limit(),
        String.format(
            Locale.ROOT,
            "worst is %s: %,.1f %s; limit %,.0f",
            worst.subject(),
            worst.value(),
            unit,
            worst.limit()));
  }

  private static void liveFigures(
      String title, List<LiveData> live, ToDoubleFunction<LiveData> figure, Scorecard card) {
    card.section(title);
    for (long received : live.stream().map(LiveData::received).distinct().toList()) {
      Spread nodes =
          Spread.of(live.stream().filter(data -> data.received() == received).toList(), figure);
      card.figure(
          String.format(Locale.ROOT, "after message %,d", received),
          nodes.median(),
          nodes.min(),
          nodes.max(),
          "MiB");
    }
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
