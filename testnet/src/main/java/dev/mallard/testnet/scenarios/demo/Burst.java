package dev.mallard.testnet.scenarios.demo;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A load test that sends many transfers at once and measures how fast the bridge executes them. */
public final class Burst {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * The poll interval. It is long because polls compete with the transfers for the chains'
   * capacity.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);
  private static final double MILLIS = 1000.0;

  private final LocalNetwork network;
  private final TokenBridgeClient bridge;
  private final Progress progress;
  private final List<Route> routes;

  /**
   * For each direction between two chains, the index of the last entry that was sent before the
   * burst.
   */
  private final Map<Route, Long> sentBefore = new LinkedHashMap<>();

  /**
   * For each direction between two chains, the index of the last entry that was executed before the
   * burst.
   */
  private final Map<Route, Long> executedBefore = new LinkedHashMap<>();

  private long shownNanos = System.nanoTime();
  private long behindMax;

  private Burst(LocalNetwork network, TokenBridgeClient bridge, Shape shape, Progress progress)
      throws IOException {
    this.network = network;
    this.bridge = bridge;
    this.progress = progress;
    this.routes = shape.routes();
    for (Route route : routes) {
      executedBefore.put(route, bridge.lastExecuted(route));
      sentBefore.put(route, bridge.lastSent(route));
    }
  }

  /** The traffic pattern of a burst. */
  public enum Shape {
    /** Transfers go from the first chain to the second. */
    ONE_WAY,
    /** Transfers go from the first chain to the second, which is halted until all are sent. */
    PENT_UP,
    /** Equally many transfers go in each direction at the same time. */
    BOTH_WAYS;

    List<Route> routes() {
      return this == BOTH_WAYS ? Route.all(2) : List.of(new Route(0, 1));
    }
  }

  /**
   * The measurements of a burst.
   *
   * @param transfers the number of transfers in all directions
   * @param sendSeconds the time from the first transfer until all were included in blocks
   * @param executeSeconds the time until all were executed, from the first transfer or, if a chain
   *     was halted, from its resumption
   * @param behindMax the peak number of transfers that were included in blocks but not yet executed
   * @param nodeMillisEach the CPU time of all bridge nodes per transfer
   * @param executions the statistics of the delivery transactions
   */
  public record Result(
      int transfers,
      double sendSeconds,
      double executeSeconds,
      long behindMax,
      double nodeMillisEach,
      DeliveryStats executions) {
    /** Returns the measurements as human-readable lines. */
    public List<String> lines() {
      return List.of(
          String.format(
              Locale.ROOT,
              "%d transfers: included after %.1f s (%.0f/s), executed after %.1f s (%.0f/s)",
              transfers,
              sendSeconds,
              transfers / sendSeconds,
              executeSeconds,
              transfers / executeSeconds),
          "peak backlog: " + behindMax + " transfers",
          String.format(
              Locale.ROOT,
              "%d deliveries, %d failed; %.0f gas per transfer",
              executions.deliveries(),
              executions.failed(),
              executions.gasEach()),
          String.format(
              Locale.ROOT, "bridge nodes used %.1f ms of CPU time per transfer", nodeMillisEach));
    }
  }

  /**
   * Sends a burst of transfers and waits until all are executed.
   *
   * @param transfers the number of transfers in each direction
   * @throws IOException if the transfers are not executed within ten minutes
   */
  public static Result run(LocalNetwork network, int transfers, Shape shape, Progress progress)
      throws IOException {
    try (TokenBridgeClient bridge =
        new TokenBridgeClient(network.state(), /* knowsPast= */ false)) {
      return new Burst(network, bridge, shape, progress).run(transfers, shape == Shape.PENT_UP);
    }
  }

  private Result run(int transfersPerRoute, boolean isPentUp) throws IOException {
    int transfers = transfersPerRoute * routes.size();
    double cpu = nodeSeconds();
    if (isPentUp) {
      progress.onStep("halting the second chain until all are sent");
      network.haltChain(1);
    }
    progress.onStep("sending " + transfers + " transfers");
    long start = System.nanoTime();
    double sendSeconds;
    long waitStart = start;
    try {
      send(transfersPerRoute, isPentUp);
      sendSeconds = seconds(start);
    } finally {
      if (isPentUp) {
        progress.onStep("resuming the chain");
        waitStart = System.nanoTime();
        network.resumeChain(1);
      }
    }
    if (!Await.until(TIMEOUT, POLL_INTERVAL, () -> executed() >= transfers)) {
      String after = "after " + TIMEOUT.toMinutes() + " minutes";
      throw new IOException(
          after + " only " + executed() + " transfers were executed; see `mallard testnet status`");
    }
    double executeSeconds = seconds(waitStart);
    return new Result(
        transfers,
        sendSeconds,
        executeSeconds,
        behindMax,
        (nodeSeconds() - cpu) * MILLIS / transfers,
        deliveryStats());
  }

  private DeliveryStats deliveryStats() throws IOException {
    List<List<DeliveryTransaction>> deliveries = new ArrayList<>();
    for (Map.Entry<Route, Long> before : executedBefore.entrySet()) {
      deliveries.add(bridge.deliveriesAfter(before.getKey(), before.getValue()));
    }
    return DeliveryStats.of(deliveries);
  }

  /**
   * Sends the transfers in all directions concurrently, and returns when all are included in
   * blocks.
   */
  private void send(int transfersPerRoute, boolean isHalted) throws IOException {
    Parallel.forEach(
        routes,
        route -> send(route, transfersPerRoute, isHalted || !route.equals(routes.getFirst())));
  }

  private void send(Route route, int transfers, boolean isQuiet) throws IOException {
    String last =
        bridge.sendMany(
            bridge.toSelf(route, BigInteger.ONE), transfers, () -> showProgress(isQuiet));
    bridge.awaitIndex(route.from(), last);
  }

  private static double seconds(long sinceNanos) {
    return Duration.ofNanos(System.nanoTime() - sinceNanos).toMillis() / MILLIS;
  }

  /**
   * Queries the chains and shows the transfer counts, unless {@code isQuiet} is set. It does so at
   * most every two seconds, because the queries add load to the chains.
   */
  private void showProgress(boolean isQuiet) {
    if (!isQuiet && System.nanoTime() - shownNanos > PROGRESS_INTERVAL.toNanos()) {
      long _ = executed();
    }
  }

  /**
   * Returns the number of executed transfers, or 0 if a chain is unreachable. Also records the peak
   * backlog and shows progress.
   */
  private long executed() {
    try {
      long sent = countSince(sentBefore, bridge::lastSent);
      long executed = countSince(executedBefore, bridge::lastExecuted);
      behindMax = Math.max(behindMax, sent - executed);
      if (System.nanoTime() - shownNanos > PROGRESS_INTERVAL.toNanos()) {
        shownNanos = System.nanoTime();
        progress.onStep("  included " + sent + ", executed " + executed);
      }
      return executed;
    } catch (IOException unreachable) {
      return 0;
    }
  }

  /**
   * Returns how far a contract's entry counter has grown since the baseline, summed over all
   * directions. Counting the contracts' logs instead would slow the chains that are being measured.
   */
  private static long countSince(Map<Route, Long> baseline, Parallel.Task<Route, Long> counter)
      throws IOException {
    long count = 0;
    for (Map.Entry<Route, Long> before : baseline.entrySet()) {
      count += counter.apply(before.getKey()) - before.getValue();
    }
    return count;
  }

  private double nodeSeconds() {
    return network.state().nodes().stream()
        .mapToDouble(node -> ProcessUsage.of(node.process().pid()).cpuSeconds())
        .sum();
  }

  /**
   * Statistics of the delivery transactions that executed a burst's transfers.
   *
   * @param deliveries the number of delivery transactions
   * @param failed the number of delivery transactions that failed
   * @param gasEach the gas of all deliveries per transfer, including certificate verification
   * @param aSecond the transfers executed per second between the first and the last block with a
   *     delivery, summed over all directions
   */
  public record DeliveryStats(long deliveries, long failed, double gasEach, double aSecond) {
    /** Computes the statistics from one list of deliveries per direction. */
    static DeliveryStats of(List<List<DeliveryTransaction>> directions) {
      List<DeliveryTransaction> all = directions.stream().flatMap(List::stream).toList();
      return new DeliveryStats(
          all.size(),
          all.stream().filter(delivery -> !delivery.successful()).count(),
          (double) all.stream().mapToLong(DeliveryTransaction::gas).sum()
              / all.stream().mapToLong(DeliveryStats::transfers).sum(),
          directions.stream().mapToDouble(DeliveryStats::aSecond).sum());
    }

    private static long transfers(DeliveryTransaction delivery) {
      return delivery.successful() ? delivery.lastIndex() - delivery.firstIndex() + 1 : 0;
    }

    /**
     * Returns the transfers per second in one direction. Time is measured from the first block with
     * a delivery, so that block's transfers are not counted.
     */
    private static double aSecond(List<DeliveryTransaction> deliveries) {
      long first = deliveries.getFirst().blockSeconds();
      double after =
          deliveries.stream()
              .filter(delivery -> delivery.blockSeconds() > first)
              .mapToLong(DeliveryStats::transfers)
              .sum();
      return after / Math.max(1, deliveries.getLast().blockSeconds() - first);
    }
  }
}
