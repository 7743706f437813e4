package dev.mallard.testnet.demo;

import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.Parallel;
import dev.mallard.testnet.localnet.Progress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Many transfers at once, and how the bridge keeps up with them. */
public final class Burst {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** Looking takes from the chains what transfers need. */
  private static final Duration LOOK_EVERY = Duration.ofMillis(500);

  private static final Duration SHOWN_EVERY = Duration.ofSeconds(2);
  private static final double MILLIS = 1000.0;

  private final LocalNetwork network;
  private final TokenBridgeClient bridge;
  private final Progress progress;
  private final List<Route> routes;
  private final BurstProgress directions;
  private long shownNanos = System.nanoTime();
  private long behindMax;

  private Burst(LocalNetwork network, TokenBridgeClient bridge, Shape shape, Progress progress)
      throws IOException {
    this.network = network;
    this.bridge = bridge;
    this.progress = progress;
    this.routes = shape.routes();
    this.directions = new BurstProgress(bridge, routes);
  }

  /** From where to where. */
  public enum Shape {
    /** From the first chain to the second. */
    ONE_WAY,
    /** The same, and the second chain stands still until all are sent. */
    PENT_UP,
    /** As many back at the same time. */
    BOTH_WAYS;

    List<Route> routes() {
      return this == BOTH_WAYS ? Route.all(2) : List.of(new Route(0, 1));
    }
  }

  /**
   * What came of it.
   *
   * @param transfers in all directions together
   * @param sendSeconds from the first transfer until all were in blocks
   * @param executeSeconds from the first transfer, or from the moment when a chain that stood still
   *     went on, until all were executed
   * @param behindMax transfers that were in blocks and not executed, at the worst moment
   * @param nodeMillisEach processor time of all bridge nodes for a transfer
   * @param executions what the chains executed
   */
  public record Result(
      int transfers,
      double sendSeconds,
      double executeSeconds,
      long behindMax,
      double nodeMillisEach,
      Executions executions) {
    /** For a person's eye. */
    public List<String> lines() {
      return List.of(
          String.format(
              Locale.ROOT,
              "%d transfers: in blocks after %.1f s (%.0f a second), executed after %.1f s (%.0f a second)",
              transfers,
              sendSeconds,
              transfers / sendSeconds,
              executeSeconds,
              transfers / executeSeconds),
          "furthest behind: " + behindMax + " transfers",
          String.format(
              Locale.ROOT,
              "%d deliveries, %d failed; %.0f gas a transfer",
              executions.deliveries(),
              executions.failed(),
              executions.gasEach()),
          String.format(
              Locale.ROOT,
              "bridge nodes used %.1f ms of processor time a transfer",
              nodeMillisEach));
    }
  }

  /**
   * Sends them and waits until all are executed.
   *
   * @param transfers in each direction
   * @throws IOException if they are not executed in ten minutes
   */
  public static Result run(LocalNetwork network, int transfers, Shape shape, Progress progress)
      throws IOException {
    try (TokenBridgeClient bridge =
        new TokenBridgeClient(network.state(), /* knowsPast= */ false)) {
      return new Burst(network, bridge, shape, progress).run(transfers, shape == Shape.PENT_UP);
    }
  }

  private Result run(int each, boolean isPentUp) throws IOException {
    int transfers = each * routes.size();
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
      send(each, isPentUp);
      sendSeconds = seconds(start);
    } finally {
      if (isPentUp) {
        progress.onStep("the chain goes on");
        waitStart = System.nanoTime();
        network.resumeChain(1);
      }
    }
    if (!Await.until(TIMEOUT, LOOK_EVERY, () -> executed() >= transfers)) {
      String after = "after " + TIMEOUT.toMinutes() + " minutes";
      throw new IOException(
          after + " only " + executed() + " are executed; see `mallard testnet status`");
    }
    double executeSeconds = seconds(waitStart);
    return new Result(
        transfers,
        sendSeconds,
        executeSeconds,
        behindMax,
        (nodeSeconds() - cpu) * MILLIS / transfers,
        directions.executions());
  }

  /** In all directions at once; returns when all are in blocks. */
  private void send(int each, boolean isHalted) throws IOException {
    Parallel.forEach(
        routes, route -> send(route, each, isHalted || !route.equals(routes.getFirst())));
  }

  private void send(Route route, int transfers, boolean isQuiet) throws IOException {
    DemoSend one = new DemoSend(route, DemoSend.NATIVE, BigInteger.ONE, bridge.user(), 0, "0x");
    String last = bridge.sendMany(one, transfers, () -> show(isQuiet));
    bridge.awaitIndex(route.from(), last);
  }

  private static double seconds(long sinceNanos) {
    return Duration.ofNanos(System.nanoTime() - sinceNanos).toMillis() / MILLIS;
  }

  /** Now and then, since asking costs the chain something too. */
  private void show(boolean isQuiet) {
    if (!isQuiet && System.nanoTime() - shownNanos > SHOWN_EVERY.toNanos()) {
      long _ = executed();
    }
  }

  /** How many are executed; 0 while a chain doesn't answer. */
  private long executed() {
    try {
      long sent = directions.sent();
      long executed = directions.executed();
      behindMax = Math.max(behindMax, sent - executed);
      if (System.nanoTime() - shownNanos > SHOWN_EVERY.toNanos()) {
        shownNanos = System.nanoTime();
        progress.onStep("  in blocks " + sent + ", executed " + executed);
      }
      return executed;
    } catch (IOException unreachable) {
      return 0;
    }
  }

  private double nodeSeconds() {
    return network.state().nodes().stream()
        .mapToDouble(node -> ProcessUsage.of(node.process().pid()).cpuSeconds())
        .sum();
  }
}
