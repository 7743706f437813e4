package dev.mallard.testnet.bench.soak;

import dev.mallard.testnet.bench.report.Spread;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Runs a long stream of messages, with an outage and restarts, through two chains of four
 * validators.
 */
public final class Soak {
  /** The number of messages before the first timed restarts. */
  public static final int FIRST_MESSAGES = 10_000;

  /** The most messages that are sent but not received: several seconds of work. */
  private static final int IN_FLIGHT_MAX = 8_192;

  /**
   * The most messages sent in each poll, slightly more than the nodes can deliver meanwhile. Larger
   * bursts would slow anvil, which scans whole blocks for each log query.
   */
  private static final int MESSAGES_PER_POLL_MAX = 640;

  /**
   * The number of messages that follow the last restarts, to show that the restarted nodes work.
   */
  private static final int LAST_MESSAGES = 100;

  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(2);
  private static final Duration OUTAGE = Duration.ofSeconds(20);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
  private static final List<String> SIDES = List.of("source", "destination");

  /** The nodes that fail in the outage, which leaves the destination without a quorum. */
  private static final List<Position> VICTIMS =
      List.of(new Position(0, 3), new Position(1, 1), new Position(1, 2), new Position(1, 3));

  private final LocalNetwork network;
  private final SoakTraffic traffic;
  private final SoakSampler sampler;
  private final Progress progress;
  private final List<Position> nodes = new ArrayList<>();
  private final List<SoakVerdict.Sample> samples = new ArrayList<>();
  private final List<SoakVerdict.LiveData> liveData = new ArrayList<>();
  private long received;
  private long sampledNanos = System.nanoTime();
  private long shownNanos = System.nanoTime();

  private record Position(int side, int index) {}

  private Soak(LocalNetwork network, SoakTraffic traffic, SoakSampler sampler, Progress progress) {
    this.sampler = sampler;
    this.network = network;
    this.traffic = traffic;
    this.progress = progress;
    for (int side = 0; side < SIDES.size(); side++) {
      for (int index = 0; index < network.state().sides().get(side).nodes().size(); index++) {
        nodes.add(new Position(side, index));
      }
    }
  }

  /**
   * Runs the soak. If a node exits or the stream stalls, the report has a failed check and the
   * samples up to then.
   *
   * @param retention the nodes' {@code delivery.retention-bundles}
   * @param csv the file for the raw samples
   */
  public static Scorecard run(
      LocalNetwork network, int messages, int retention, Path csv, Progress progress)
      throws IOException {
    Scorecard card = new Scorecard();
    card.section("Eight node processes, " + JvmOptions.ofNode(JavaCommand.INSTALLED).describe());
    SoakVerdict verdict = new SoakVerdict(messages, retention);
    try (SoakTraffic traffic = new SoakTraffic(network.state());
        SoakSampler sampler = new SoakSampler(csv)) {
      Soak soak = new Soak(network, traffic, sampler, progress);
      try {
        soak.play(messages, verdict.baseline(), card);
      } catch (IOException failed) {
        if (network.isClosed() || soak.samples.isEmpty()) {
          throw failed;
        }
        card.check("the run completes", false, String.valueOf(failed.getMessage()));
      }
      verdict.judgeResources(soak.samples, soak.liveData, card);
    }
    return card;
  }

  /** Returns the network that {@link #run} needs. */
  public static NetworkPlan plan(int retention) {
    return NetworkPlan.of(NetworkFolder.temporary(), "25,25,25,25/25,25,25,25")
        .pruned()
        .withNodeSettings("\n[delivery]\nretention-bundles = " + retention + "\n");
  }

  private void play(int messages, long baseline, Scorecard card) throws IOException {
    long began = System.nanoTime();
    transferAll(FIRST_MESSAGES);
    List<Spread> early = List.of(timeRestarts(0), timeRestarts(1));
    int bulk = messages - LAST_MESSAGES;
    transfer(baseline, messages / 10);
    outage(baseline);
    transferAll(baseline);
    measureLiveData();
    transferAll(bulk);
    measureLiveData();
    for (int side = 0; side < SIDES.size(); side++) {
      SoakVerdict.judgeRestart(SIDES.get(side), early.get(side), timeRestarts(side), card);
    }
    // Send the last messages without taking samples, because the restarted nodes would understate
    // the memory that a long run needs.
    traffic.sendUpTo(messages);
    network.await(
        "the last messages and their receipts",
        () -> traffic.received() >= messages && traffic.hasAllReceipts());
    card.figure("messages of " + SoakTraffic.PAYLOAD_BYTES + " B", messages, "");
    card.figure("duration, with the outage and the restarts", secondsSince(began), "s");
    card.check(
        "every message arrives exactly once, in order and unaltered",
        traffic.isExact(),
        traffic.sent() + " sent, " + traffic.received() + " received");
  }

  private void outage(long total) throws IOException {
    progress.onStep(
        "outage: killing one source node and three destination nodes for "
            + OUTAGE.toSeconds()
            + " s");
    VICTIMS.forEach(this::kill);
    List<Position> survivors =
        nodes.stream().filter(position -> !VICTIMS.contains(position)).toList();
    long began = System.nanoTime();
    while (secondsSince(began) < OUTAGE.toSeconds()) {
      poll(total, survivors);
    }
    start(VICTIMS);
    progress.onStep("all nodes are ready again");
  }

  private void transferAll(long total) throws IOException {
    transfer(total, total);
    network.await("all receipts", traffic::hasAllReceipts);
  }

  /** Sends up to {@code total} messages, and returns once {@code awaited} have arrived. */
  private void transfer(long total, long awaited) throws IOException {
    long lastArrival = System.nanoTime();
    while (received < awaited) {
      if (poll(total, nodes)) {
        lastArrival = System.nanoTime();
      } else if (secondsSince(lastArrival) > STALL_TIMEOUT.toSeconds()) {
        throw new IOException(
            "nothing arrived for " + STALL_TIMEOUT.toSeconds() + " s after message " + received);
      }
    }
  }

  /**
   * Sends more messages, samples the running nodes, and returns whether any message has arrived.
   */
  private boolean poll(long total, List<Position> running) throws IOException {
    long next = System.nanoTime() + POLL.toNanos();
    traffic.sendUpTo(
        Math.min(
            total, Math.min(received + IN_FLIGHT_MAX, traffic.sent() + MESSAGES_PER_POLL_MAX)));
    LockSupport.parkNanos(next - System.nanoTime());
    long before = received;
    network.await(
        "the destination chain to respond",
        () -> {
          received = traffic.received();
          return true;
        });
    if (secondsSince(sampledNanos) >= SAMPLE_INTERVAL.toSeconds()) {
      sample(running);
    }
    return received > before;
  }

  private void sample(List<Position> running) throws IOException {
    sampledNanos = System.nanoTime();
    for (Position position : running) {
      samples.add(sampler.sample(process(position), data(position), received));
    }
    for (NetworkState.Side side : network.state().sides()) {
      NetworkState.Running chain = side.chainNodeOf(0).process();
      sampler.usage(chain.name(), chain.pid(), received);
    }
    sampler.usage("soak", ProcessHandle.current().pid(), received);
    if (secondsSince(shownNanos) >= PROGRESS_INTERVAL.toSeconds()) {
      shownNanos = System.nanoTime();
      progress.onStep(
          String.format(
              Locale.ROOT,
              "%,d received; memory/disk in MiB: %s",
              received,
              samples.subList(samples.size() - running.size(), samples.size()).stream()
                  .map(
                      sample -> Math.round(sample.memoryMiB()) + "/" + Math.round(sample.diskMiB()))
                  .collect(Collectors.joining(" "))));
    }
  }

  private void measureLiveData() throws IOException {
    progress.onStep("measuring live heaps and records after " + received + " messages");
    for (Position position : nodes) {
      liveData.add(sampler.liveData(process(position), data(position), received));
    }
  }

  /**
   * Kills and restarts all of a chain's nodes but the first, one at a time, and returns the restart
   * times. Each node restarts only once, because a second restart would have no write-ahead log to
   * replay.
   */
  private Spread timeRestarts(int side) throws IOException {
    progress.onStep(
        "timing restarts of " + SIDES.get(side) + " nodes after " + received + " messages");
    List<Double> seconds = new ArrayList<>();
    for (Position position : nodes) {
      if (position.side() == side && position.index() > 0) {
        kill(position);
        long began = System.nanoTime();
        start(List.of(position));
        seconds.add(secondsSince(began));
        sampler.write(node(position).name(), received, "restart_seconds", seconds.getLast());
        // Record the CPU time too. It shows whether a slow restart did more work, or the machine
        // was only busier.
        sampler.usage(node(position).name(), process(position).pid(), received);
      }
    }
    return Spread.of(seconds, Double::doubleValue);
  }

  private void kill(Position position) {
    network.killNode(position.side(), position.index());
  }

  private void start(List<Position> stopped) throws IOException {
    for (Position position : stopped) {
      network.restartNode(position.side(), position.index(), JavaCommand.INSTALLED);
    }
    for (Position position : stopped) {
      network.await(node(position).name() + " to be ready", network.api(node(position))::isReady);
    }
  }

  private ChildProcess process(Position position) {
    return network.process(position.side(), position.index());
  }

  private Path data(Position position) {
    return Path.of(node(position).config()).resolveSibling("data");
  }

  private NetworkState.Node node(Position position) {
    return network.state().sides().get(position.side()).nodes().get(position.index());
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
