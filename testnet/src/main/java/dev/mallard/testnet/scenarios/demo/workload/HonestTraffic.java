package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Simulates an honest user who keeps sending small transfers from each chain to the next, and
 * records when they arrive.
 */
public final class HonestTraffic implements AutoCloseable {
  private static final BigInteger AMOUNT = BigInteger.valueOf(1_000_000);
  private static final Duration TRANSFER_INTERVAL = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final TokenBridgeClient bridge;
  private final List<Route> routes;
  private final List<Sent> sent = new ArrayList<>();
  private final Map<Sent, Long> arrivedMillis = new HashMap<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final List<Thread> threads;

  private record Sent(Route route, long index, long atMillis) {}

  private HonestTraffic(NetworkState state) throws IOException {
    this.bridge = TokenBridgeClient.open(state);
    int chains = state.sides().size();
    this.routes = Route.all(chains).subList(0, chains);
    // An attack demo in this JVM runs thousands of virtual threads. Platform threads don't have to
    // wait behind them, which would distort the measured latencies.
    threads =
        List.of(
            Thread.ofPlatform().daemon().start(() -> repeat(this::sendFromEach, TRANSFER_INTERVAL)),
            Thread.ofPlatform().daemon().start(() -> repeat(this::pollArrivals, POLL_INTERVAL)));
  }

  /** Starts sending transfers in the background immediately. */
  public static HonestTraffic start(NetworkState state) throws IOException {
    return new HonestTraffic(state);
  }

  private void repeat(Action step, Duration pause) {
    try {
      do {
        try {
          step.run();
        } catch (IOException busy) {
          // The step is repeated after the pause, so a failed request only causes a delay.
        }
      } while (!stopped.await(pause.toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendFromEach() throws IOException {
    long now = System.currentTimeMillis();
    List<String> transactions = new ArrayList<>();
    for (Route route : routes) {
      transactions.add(bridge.send(bridge.toSelf(route, AMOUNT)));
    }
    for (Route route : routes) {
      onSent(new Sent(route, bridge.awaitIndex(route.from(), transactions.get(route.from())), now));
    }
  }

  private synchronized void onSent(Sent transfer) {
    sent.add(transfer);
  }

  /**
   * Polls each route for arrivals. An Inbox executes entries in order, so the last executed index
   * is sufficient.
   */
  private void pollArrivals() throws IOException {
    for (Route route : routes) {
      onExecuted(route, bridge.lastExecuted(route), System.currentTimeMillis());
    }
  }

  private synchronized void onExecuted(Route route, long lastIndex, long now) {
    sent.stream()
        .filter(transfer -> transfer.route().equals(route) && transfer.index() <= lastIndex)
        .forEach(transfer -> arrivedMillis.putIfAbsent(transfer, now));
  }

  /**
   * Returns the latencies of the transfers sent in the given interval. A transfer that is still in
   * flight counts with the time that it has waited so far.
   */
  public synchronized Latencies latencies(long fromMillis, long toMillis) {
    long now = System.currentTimeMillis();
    return Latencies.of(
        sent.stream()
            .filter(transfer -> transfer.atMillis() >= fromMillis && transfer.atMillis() < toMillis)
            .mapToLong(
                transfer -> arrivedMillis.getOrDefault(transfer, now) - transfer.atMillis()));
  }

  /**
   * Returns whether every transfer sent before the given time has arrived. A transfer that is not
   * yet known to be in a source block is ignored.
   */
  public synchronized boolean isSettledBefore(long millis) {
    return sent.stream()
        .filter(transfer -> transfer.atMillis() < millis)
        .allMatch(arrivedMillis::containsKey);
  }

  /**
   * Returns whether, from each chain, a transfer sent at or after the given time has arrived. If
   * so, all earlier transfers have arrived too.
   */
  public synchronized boolean hasCrossedSince(long millis) {
    return arrivedMillis.keySet().stream()
        .filter(transfer -> transfer.atMillis() >= millis)
        .map(Sent::route)
        .toList()
        .containsAll(routes);
  }

  @Override
  public void close() {
    stopped.countDown();
    for (Thread thread : threads) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    bridge.close();
  }
}
