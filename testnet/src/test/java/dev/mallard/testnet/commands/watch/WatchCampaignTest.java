package dev.mallard.testnet.commands.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.fixture.Seeds;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.testnet.commands.watch.ReplayedRpc.Fault;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays honest traffic on real contracts to watchers whose RPCs fail at random. No watcher may
 * decide to pause the bridge. As a control, each watcher must then prove the forgery with which the
 * recording ends.
 */
@Tag("system")
@Tag("daily")
final class WatchCampaignTest {
  private static final int FIRST = Math.toIntExact(Seeds.one(1));
  private static final int SEEDS = Math.toIntExact(Seeds.range(1, 500).count());
  private static final int STEPS = 8;

  /**
   * The number of concurrent runs. It can be high, because a run mostly sleeps in its RPC clients'
   * back-off.
   */
  private static final int PARALLEL = 25;

  private final Vertx vertx = Vertx.vertx();
  private final List<Instant> times = new ArrayList<>();
  private final Map<ChainFile, ReplayedRpc.Recording> recordings = new LinkedHashMap<>();
  private final AtomicInteger nextSeed = new AtomicInteger(FIRST);
  private final AtomicInteger uncheckedPolls = new AtomicInteger();
  private int delivered;
  @TempDir private Path temp;

  private record Served(ReplayedRpc rpc, ChainDescriptor file) {}

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void faultyRpcsCauseNoPause() throws Exception {
    try (TestBridge bridge = new TestBridge(temp, 2);
        ExecutorService threads = Executors.newFixedThreadPool(PARALLEL)) {
      recordTraffic(bridge);
      int runs = 0;
      Callable<Integer> lane = this::runSeeds;
      for (var result : threads.invokeAll(Collections.nCopies(PARALLEL, lane))) {
        runs += result.get();
      }
      assertEquals(SEEDS, runs);
      assertTrue(
          SEEDS < PARALLEL || uncheckedPolls.get() > 0,
          "the faults kept entries from being checked");
    }
  }

  private void recordTraffic(TestBridge bridge) throws Exception {
    for (SetupChain chain : List.of(bridge.a, bridge.b)) {
      recordings.put(
          chain.file(),
          new ReplayedRpc.Recording(
              new HttpEndpoint(chain.rpcUrl(), Duration.ofMinutes(1), 1 << 24),
              new ArrayList<>(),
              new ConcurrentHashMap<>()));
    }
    endStep(bridge);
    for (int step = 1; step <= STEPS; step++) {
      // Every second delivery leaves the newest entry undelivered. The Inbox is then behind the
      // Outbox, so the watcher needs the source's logs to check it.
      int last = bridge.sent(bridge.a).size() - step % 2;
      if (last > delivered) {
        bridge.deliver(bridge.a, bridge.sent(bridge.a).subList(delivered, last));
        delivered = last;
      }
      bridge.transfer(bridge.a, step, TestBridge.HOLDER);
      bridge.transfer(bridge.a, step, TestBridge.HOLDER);
      endStep(bridge);
    }
    bridge.deliver(bridge.a, List.of(bridge.forged(bridge.a, delivered + 1, 1)));
    endStep(bridge);
  }

  private void endStep(TestBridge bridge) throws IOException {
    for (SetupChain chain : List.of(bridge.a, bridge.b)) {
      chain.advanceTime(SteppedWatcher.MARGIN.multipliedBy(2));
      recordings.get(chain.file()).heights().add(chain.client.latestBlock());
    }
    times.add(ChainTime.instant(ChainTime.newest(bridge.b.client)));
  }

  private int runSeeds() throws IOException {
    List<List<Served>> sides =
        recordings.keySet().stream()
            .map(file -> List.of(serve(file), serve(file), serve(file)))
            .toList();
    int runs = 0;
    for (int seed = nextSeed.getAndIncrement();
        seed < FIRST + SEEDS;
        seed = nextSeed.getAndIncrement()) {
      // The watcher has one endpoint for each chain, or two with a quorum of one, or three with a
      // quorum of two.
      int count = List.of(1, 1, 2, 3).get(seed % 4);
      try (Chains chains = new Chains(Access.COMMAND)) {
        run(
            seed,
            chains,
            sides.stream().map(side -> side.subList(0, count)).toList(),
            count == 3 ? 2 : 1);
      }
      runs++;
    }
    return runs;
  }

  private Served serve(ChainFile file) {
    ReplayedRpc rpc = new ReplayedRpc(recordings.get(file));
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request ->
                request.bodyHandler(body ->
                    vertx
                        .executeBlocking(() -> rpc.respond(body.toString()), false)
                        .compose(response ->
                            response
                                .map(text -> request.response().end(text))
                                .orElseGet(() -> request.connection().close()))))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    return new Served(rpc, file.withRpc(URI.create("http://127.0.0.1:" + port)));
  }

  private void run(int seed, Chains chains, List<List<Served>> sides, int quorum)
      throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Duration skew = Duration.ofSeconds(random.nextInt(-600, 600));
    List<WatchedEndpoints> endpoints =
        sides.stream()
            .map(side ->
                new WatchedEndpoints(side.stream().map(Served::file).toList(), Optional.empty()))
            .toList();
    Path folder = temp.resolve("seed-" + seed);
    Duration headAgeMax = Duration.ofMinutes(random.nextBoolean() ? 5 : 0);
    int restartAt = random.nextInt(2, STEPS);
    for (List<Integer> steps : List.of(List.of(1, restartAt), List.of(restartAt + 1, STEPS))) {
      try (SteppedWatcher watcher =
          new SteppedWatcher(
              folder,
              chains,
              endpoints,
              quorum,
              headAgeMax,
              times.get(steps.getFirst()).plus(skew))) {
        for (int step = steps.getFirst(); step <= steps.getLast(); step++) {
          injectFaults(sides, step, quorum, random);
          watcher.pollFirst(times.get(step).plus(skew));
          Map<String, String> alerts = watcher.alerts();
          assertFalse(
              alerts.containsKey("forgery") || alerts.containsKey("not_paused"),
              "seed " + seed + ", step " + step + ": " + alerts);
          uncheckedPolls.addAndGet(alerts.containsKey("unchecked") ? 1 : 0);
        }
        if (steps.getLast() == STEPS) {
          assertRecovers(seed, watcher, sides, times.getLast().plus(skew));
        }
      }
    }
  }

  private static void injectFaults(
      List<List<Served>> sides, int step, int quorum, SplittableRandom random) {
    List<Fault> all = List.of(Fault.values());
    List<Fault> benign = all.subList(0, all.indexOf(Fault.FALSE_STATE));
    for (List<Served> side : sides) {
      for (Served one : side) {
        List<Fault> faults =
            side.indexOf(one) < quorum - 1 && random.nextBoolean()
                ? all.subList(benign.size(), all.size())
                : benign;
        one.rpc().moveTo(step, faults.get(random.nextInt(faults.size())), random.nextLong());
      }
    }
  }

  private void assertRecovers(
      int seed, SteppedWatcher watcher, List<List<Served>> sides, Instant now) {
    sides.stream().flatMap(List::stream).forEach(one -> one.rpc().moveTo(STEPS, Fault.NONE, 0));
    assertEquals(delivered, watcher.pollFirst(now), () -> "seed " + seed + ": " + watcher.alerts());
    sides.stream().flatMap(List::stream).forEach(one -> one.rpc().moveTo(STEPS + 1, Fault.NONE, 0));
    watcher.pollFirst(now);
    assertTrue(
        watcher.alerts().containsKey("not_paused"), () -> "seed " + seed + ": " + watcher.alerts());
  }
}
