package dev.mallard.testnet.bench.scale;

import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Starts a large network and produces its blocks in four measured phases: empty blocks, one bundle
 * per block, one bundle per block while just under 1/3 of the validators send nothing, and a large
 * backlog. The benchmark marks a bundle as executed only once all non-faulty destination nodes have
 * stored it. Earlier execution could hide that a node never received the bundle.
 */
public final class ScaleBench {
  private static final int IDLE_BLOCKS = 10;
  private static final int SMALL_PAYLOAD_BYTES = 100;

  /** The number of maximum-size messages that fill a bundle. */
  private static final int FULL_MESSAGES = 8;

  private static final int FULL_PAYLOAD_BYTES = 8_192;
  private static final int FULL_BUNDLES_PER_MIB = 16;
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  private final ScaleSettings settings;
  private final HostGroup hosts;
  private final PrintWriter progress;
  private final int streams;

  /** For each stream, the wall-clock time at which each bundle became final. */
  private final List<List<Long>> finalMillis = new ArrayList<>();

  /**
   * For each bundle, the arrival times that the processes reported. The maximum is the time by
   * which all destination nodes had stored the bundle, and the count is the number of processes
   * that have reported a time.
   */
  private final Map<BundleId, LongSummaryStatistics> heldMillis = new HashMap<>();

  private List<HostStatus> statuses = List.of();
  private List<Long> held;
  private boolean isMuting;
  private long lastPrintNanos = System.nanoTime();
  private long lastChangeNanos = System.nanoTime();
  private String lastState = "";

  private record BundleId(int stream, long sequence) {}

  private ScaleBench(ScaleSettings settings, HostGroup hosts, PrintWriter progress) {
    this.settings = settings;
    this.hosts = hosts;
    this.progress = progress;
    this.streams = Layout.streams(settings).size();
    this.held = Collections.nCopies(streams, 0L);
    IntStream.range(0, streams).forEach(stream -> finalMillis.add(new ArrayList<>()));
  }

  /**
   * Runs all phases, and stops everything that it started.
   *
   * @throws IOException if the machine is too small, a process ends, a stream halts, or the network
   *     stalls
   */
  public static ScaleReport run(ScaleSettings settings, PrintWriter progress)
      throws IOException, InterruptedException {
    try (HostGroup hosts = new HostGroup()) {
      return new ScaleBench(settings, hosts, progress).run();
    }
  }

  private ScaleReport run() throws IOException, InterruptedException {
    ScaleReport.Startup startup = start();
    ScaleReport.Phase idle =
        phase("idle", Collections.nCopies(IDLE_BLOCKS, List.of(HostCommand.Block.EMPTY)));
    long idleMiB = hosts.isolatedHost().usage().rssMiB();
    phase("warm-up", oneBundlePerBlock(Math.max(streams, settings.bundles() / 3)));
    ScaleReport.Phase faultFree = phase("fault-free", oneBundlePerBlock(settings.bundles()));
    isMuting = true;
    ScaleReport.Phase silent = phase("1/3 silent", oneBundlePerBlock(settings.bundles()));
    isMuting = false;
    // The backlog phase runs last, because it overloads a small machine, and the resulting timeouts
    // between nodes would distort any later phase.
    ScaleReport.Phase load = phase("backlog", List.of(backlog()));
    ScaleReport.IsolatedNode alone =
        new ScaleReport.IsolatedNode(
            settings.peers(settings.isolatedNode()),
            idleMiB,
            hosts.isolatedHost().peakMiB(),
            statuses.getFirst().traffic());
    return new ScaleReport(
        settings,
        hosts.size(),
        hosts.sharedOptions(),
        hosts.isolatedHost().options(),
        Runtime.getRuntime().availableProcessors(),
        startup,
        List.of(idle, faultFree, silent, load),
        alone,
        traffic(),
        ScaleChecks.of(alone, traffic()));
  }

  private ScaleReport.Startup start() throws IOException, InterruptedException {
    long began = System.nanoTime();
    hosts.start(settings);
    print(
        String.format(
            Locale.ROOT,
            "%d chains of %d validators: %,d connections, %d processes",
            settings.remotes() + 1,
            settings.validators(),
            settings.connections(),
            hosts.size()));
    double started = awaitStartup(HostStatus::started, settings.nodes(), began);
    double ready = awaitStartup(HostStatus::ready, settings.nodes(), began);
    double connected = awaitStartup(HostStatus::connected, 2 * settings.connections(), began);
    return new ScaleReport.Startup(
        started, ready, connected, hosts.cpuSeconds() / settings.nodes(), traffic());
  }

  private double awaitStartup(ToLongFunction<HostStatus> count, long target, long beganNanos)
      throws IOException, InterruptedException {
    while (sum(count) < target) {
      produceBlocks(List.of(HostCommand.Block.EMPTY), HostCommand.Reply.PROGRESS);
      reportProgress(
          String.format(
              Locale.ROOT,
              "start-up: %d nodes running, %d ready, %,d connections",
              sum(HostStatus::started),
              sum(HostStatus::ready),
              sum(HostStatus::connected) / 2));
    }
    return secondsSince(beganNanos);
  }

  /**
   * Returns the blocks for a phase that sends {@code bundles} small bundles. Each element is the
   * single block of one block interval, and contains one bundle. The bundles go to the streams in
   * round-robin order.
   */
  private List<List<HostCommand.Block>> oneBundlePerBlock(int bundles) {
    return IntStream.range(0, bundles)
        .mapToObj(i -> List.of(new HostCommand.Block(List.of(i % streams), 1, SMALL_PAYLOAD_BYTES)))
        .toList();
  }

  private List<HostCommand.Block> backlog() {
    List<Integer> all = IntStream.range(0, streams).boxed().toList();
    return Collections.nCopies(
        settings.backlogMiB() * FULL_BUNDLES_PER_MIB,
        new HostCommand.Block(all, FULL_MESSAGES, FULL_PAYLOAD_BYTES));
  }

  /**
   * Runs one phase of the benchmark and returns its measurements. Produces the blocks of one
   * element of {@code steps} in each block interval, then waits until the destination nodes have
   * stored all their bundles.
   */
  private ScaleReport.Phase phase(String name, List<List<HostCommand.Block>> steps)
      throws IOException, InterruptedException {
    print(name);
    List<Long> before = held;
    Map<String, Long> messagesBefore = traffic().received();
    long crossingsBefore = sum(HostStatus::crossings);
    double cpuBefore = hosts.cpuSeconds();
    double aloneBefore = hosts.isolatedHost().usage().cpuSeconds();
    long began = System.nanoTime();
    for (int step = 0; step < steps.size() || outstanding() > 0; step++) {
      produceBlocks(
          step < steps.size() ? steps.get(step) : List.of(HostCommand.Block.EMPTY),
          HostCommand.Reply.PROGRESS);
      long done = total(held) - total(before);
      reportProgress(name + ": " + done + " bundles held, " + outstanding() + " in flight");
    }
    double seconds = secondsSince(began);
    double cpu = hosts.cpuSeconds() - cpuBefore;
    double alone = hosts.isolatedHost().usage().cpuSeconds() - aloneBefore;
    Map<String, Long> messages = new TreeMap<>(traffic().received());
    messagesBefore.forEach((kind, count) -> messages.merge(kind, -count, Long::sum));
    long crossings = sum(HostStatus::crossings) - crossingsBefore;
    messages.values().removeIf(count -> count == 0);
    return new ScaleReport.Phase(
        name,
        isMuting ? settings.silent() : 0,
        (int) (total(held) - total(before)),
        seconds,
        latencies(name, before),
        crossings,
        messages,
        cpu / settings.nodes(),
        alone);
  }

  /**
   * Returns the latencies of a phase's bundles. Waits until the nodes' indexes, which are written
   * in the background, have all arrival times.
   */
  private Latencies latencies(String name, List<Long> before)
      throws IOException, InterruptedException {
    readStatus(HostCommand.Reply.TIMES);
    LongStream.Builder millis = LongStream.builder();
    for (int stream = 0; stream < streams; stream++) {
      int streamIndex = stream;
      long reporters = sum(host -> host.held().get(streamIndex) == Long.MAX_VALUE ? 0 : 1);
      for (long sequence = before.get(stream) + 1; sequence <= held.get(stream); sequence++) {
        LongSummaryStatistics times = times(new BundleId(stream, sequence));
        while (times.getCount() < reporters) {
          produceBlocks(List.of(HostCommand.Block.EMPTY), HostCommand.Reply.TIMES);
          reportProgress(name + ": reading the times of bundle " + sequence);
        }
        millis.add(times.getMax() - finalMillis.get(stream).get((int) sequence - 1));
      }
    }
    return Latencies.of(millis.build());
  }

  private LongSummaryStatistics times(BundleId bundle) {
    return heldMillis.computeIfAbsent(bundle, any -> new LongSummaryStatistics());
  }

  /**
   * Sends the blocks to all hosts, and returns after one block interval. It requests the hosts'
   * status only late in the interval, so that collecting the status does not slow the transmission
   * of the new bundles.
   */
  private void produceBlocks(List<HostCommand.Block> blocks, HostCommand.Reply reply)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.blockMillis());
    long now = System.currentTimeMillis();
    blocks.forEach(block -> block.streams().forEach(stream -> finalMillis.get(stream).add(now)));
    hosts.broadcast(new HostCommand(isMuting, held, blocks, HostCommand.Reply.NONE));
    TimeUnit.MILLISECONDS.sleep(settings.blockMillis() * 3L / 4);
    readStatus(reply);
    TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
  }

  private void readStatus(HostCommand.Reply reply) throws IOException, InterruptedException {
    statuses = hosts.broadcast(new HostCommand(isMuting, held, List.of(), reply));
    for (HostStatus host : statuses) {
      if (!host.halted().isEmpty()) {
        throw new IOException("a stream halted: " + host.halted());
      }
      host.times()
          .forEach(arrival ->
              times(new BundleId(arrival.stream(), arrival.sequence())).accept(arrival.millis()));
    }
    held = IntStream.range(0, streams).mapToObj(this::heldByAll).toList();
  }

  private long heldByAll(int stream) {
    long sent = finalMillis.get(stream).size();
    long least =
        statuses.stream().mapToLong(host -> host.held().get(stream)).reduce(sent, Math::min);
    // Never go backwards: nodes that are no longer muted count again, and may be behind.
    return Math.max(least, held.get(stream));
  }

  private long outstanding() {
    return finalMillis.stream().mapToLong(List::size).sum() - total(held);
  }

  private static long total(List<Long> values) {
    return values.stream().mapToLong(Long::longValue).sum();
  }

  private long sum(ToLongFunction<HostStatus> count) {
    return statuses.stream().mapToLong(count).sum();
  }

  private PeerTraffic traffic() {
    return statuses.stream().map(HostStatus::traffic).reduce(PeerTraffic.NONE, PeerTraffic::plus);
  }

  /**
   * Takes a description of the run's progress, and prints it if nothing was printed for {@link
   * #PROGRESS_INTERVAL}. Throws if the description has stayed the same for {@link #STALL_TIMEOUT}.
   */
  private void reportProgress(String state) throws IOException {
    long now = System.nanoTime();
    if (!state.equals(lastState)) {
      lastState = state;
      lastChangeNanos = now;
    } else if (now - lastChangeNanos > STALL_TIMEOUT.toNanos()) {
      throw new IOException(
          "no progress for " + STALL_TIMEOUT.toMinutes() + " minutes at " + state);
    }
    if (now - lastPrintNanos > PROGRESS_INTERVAL.toNanos()) {
      print("  " + state);
    }
  }

  private void print(String line) {
    lastPrintNanos = System.nanoTime();
    progress.println(line);
    progress.flush();
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  /** The limits that a run of the scale benchmark must meet. */
  static final class ScaleChecks {
    private static final int IDLE_MIB_MAX = 250;
    private static final int PEAK_MIB_MAX = 512;

    private ScaleChecks() {}

    /** Evaluates all checks. Memory is checked only if the operating system reports it. */
    static List<ScaleReport.Check> of(ScaleReport.IsolatedNode alone, PeerTraffic all) {
      List<ScaleReport.Check> checks = new ArrayList<>();
      if (alone.peakMiB() >= 0) {
        checks.add(atMost("idle memory of the isolated node, MiB", alone.idleMiB(), IDLE_MIB_MAX));
        checks.add(atMost("peak memory of the isolated node, MiB", alone.peakMiB(), PEAK_MIB_MAX));
      }
      checks.add(atMost("reads paused by a rate limit, all nodes", all.throttled(), 0));
      checks.add(atMost("peers banned, all nodes", all.bans(), 0));
      checks.add(atMost("handshakes refused by the isolated node", alone.traffic().refused(), 0));
      return checks;
    }

    private static ScaleReport.Check atMost(String what, long value, long limit) {
      return new ScaleReport.Check(what + ": " + value + ", limit " + limit, value <= limit);
    }
  }
}
