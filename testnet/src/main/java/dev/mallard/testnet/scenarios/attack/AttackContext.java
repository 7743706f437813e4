package dev.mallard.testnet.scenarios.attack;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The state that concurrently running attacks share: their targets, threads and open connections.
 * Closing the context ends the attacks and closes every connection.
 */
final class AttackContext implements AutoCloseable {
  private final LocalNetwork network;
  private final NodeMonitor monitor;
  private final List<ByzantineValidator> attackers;
  private final CountDownLatch over = new CountDownLatch(1);
  private final Progress progress;
  private final AttackChannels channels;
  private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Creates a context without starting any attack.
   *
   * @param monitor the view of the nodes' status, which the caller refreshes periodically
   */
  AttackContext(
      LocalNetwork network,
      NodeMonitor monitor,
      List<ByzantineValidator> attackers,
      Progress progress) {
    this.network = network;
    this.monitor = monitor;
    this.attackers = List.copyOf(attackers);
    this.progress = progress;
    this.channels = new AttackChannels(this);
  }

  /** An action that is run repeatedly until the attack ends. */
  @FunctionalInterface
  interface Attempt {
    /**
     * Makes one attempt, such as opening a connection and using it until it closes.
     *
     * @param number the index of the calling thread among those that repeat this attempt
     * @throws IOException if the attempt fails, for example because the node refuses the
     *     connection; the caller ignores this and retries
     */
    void run(int number) throws IOException;
  }

  LocalNetwork network() {
    return network;
  }

  /** Returns the nodes' most recently reported status. */
  NodeMonitor monitor() {
    return monitor;
  }

  List<ByzantineValidator> attackers() {
    return attackers;
  }

  /** Returns the channels from each Byzantine validator to each honest node. */
  AttackChannels channels() {
    return channels;
  }

  /**
   * Returns the first honest node of each chain. Attacks by REST clients and unauthenticated third
   * parties concentrate on these nodes.
   */
  List<NetworkState.Node> targets() {
    List<NetworkState.Node> targets = new ArrayList<>();
    for (NetworkState.Side side : network.state().sides()) {
      side.nodes().stream().filter(this::isHonest).findFirst().ifPresent(targets::add);
    }
    return targets;
  }

  boolean isHonest(NetworkState.Node node) {
    return attackers.stream().noneMatch(attacker -> attacker.replaces(node));
  }

  /** Reports a line of progress to the user. */
  void report(String line) {
    progress.onStep(line);
  }

  boolean isOver() {
    return over.getCount() == 0;
  }

  /** Sleeps for the given time, or until this context is closed. */
  void pause(Duration time) {
    try {
      if (over.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Registers a connection to be closed with this context, and returns it.
   *
   * @throws IOException if this context is already closed
   */
  <T extends Closeable> T track(T connection) throws IOException {
    open.add(connection);
    if (isOver()) {
      connection.close();
      throw new IOException("over");
    }
    return connection;
  }

  /** Closes a connection and stops tracking it. */
  void release(Closeable connection) throws IOException {
    open.remove(connection);
    connection.close();
  }

  /** Runs a task on its own thread, unless this context has shut down. */
  void start(Runnable work) {
    try {
      threads.execute(work);
    } catch (RejectedExecutionException over) {
      // The task is dropped: this context is closing, which ends all attacks.
    }
  }

  /**
   * Runs an attempt in a loop on each of {@code attempts} threads until this context is closed.
   *
   * @param pause the delay after each attempt, so that the attack does not starve the nodes of CPU
   *     time on the machine that they share with it
   */
  void repeat(int attempts, Duration pause, Attempt attempt) {
    for (int i = 0; i < attempts; i++) {
      int number = i;
      threads.execute(() -> repeatUntilOver(number, pause, attempt));
    }
  }

  private void repeatUntilOver(int number, Duration pause, Attempt attempt) {
    while (!isOver()) {
      try {
        attempt.run(number);
      } catch (IOException refused) {
        // Nodes are expected to refuse attempts. The loop retries after the pause.
      }
      pause(pause);
    }
  }

  /** Ends all attacks, closes their connections and waits for their threads. */
  @Override
  public void close() {
    over.countDown();
    for (Closeable connection : open) {
      try {
        connection.close();
      } catch (IOException gone) {
        // The connection is being discarded anyway.
      }
    }
    threads.close();
  }
}
