package dev.mallard.testnet.attack;

import dev.mallard.testnet.demo.NodeWatch;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkState;
import dev.mallard.testnet.localnet.Progress;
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
 * Where attacks take place: the nodes that are attacked, a time that ends, and every connection
 * that was opened, so that none outlives it.
 */
final class Scene implements AutoCloseable {
  private final LocalNetwork network;
  private final NodeWatch watch;
  private final List<ByzantineValidator> attackers;
  private final CountDownLatch over = new CountDownLatch(1);
  private final Progress progress;
  private final Lanes lanes;
  private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Nothing happens yet.
   *
   * @param watch asked again every now and then by whoever runs the attacks
   */
  Scene(
      LocalNetwork network,
      NodeWatch watch,
      List<ByzantineValidator> attackers,
      Progress progress) {
    this.network = network;
    this.watch = watch;
    this.attackers = List.copyOf(attackers);
    this.progress = progress;
    this.lanes = new Lanes(this);
  }

  /** Something that can be tried again and again. */
  @FunctionalInterface
  interface Attempt {
    /** Ends with the connection; an IOException is how a node says no. */
    void make(int number) throws IOException;
  }

  LocalNetwork network() {
    return network;
  }

  /** What nodes said last. */
  NodeWatch watch() {
    return watch;
  }

  List<ByzantineValidator> attackers() {
    return attackers;
  }

  /** From each Byzantine validator to each honest node. */
  Lanes lanes() {
    return lanes;
  }

  /** The nodes that are attacked at full strength: on each side the first that is honest. */
  List<NetworkState.Node> marks() {
    List<NetworkState.Node> marks = new ArrayList<>();
    for (NetworkState.Side side : network.state().sides()) {
      side.nodes().stream().filter(this::isHonest).findFirst().ifPresent(marks::add);
    }
    return marks;
  }

  boolean isHonest(NetworkState.Node node) {
    return attackers.stream().noneMatch(attacker -> attacker.isAt(node));
  }

  /** To whoever looks on. */
  void say(String line) {
    progress.onStep(line);
  }

  boolean isOver() {
    return over.getCount() == 0;
  }

  /** Waits; less if the scene ends. */
  void pause(Duration time) {
    try {
      if (over.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Closes it at the end, if nobody has before. */
  <T extends Closeable> T keep(T connection) throws IOException {
    open.add(connection);
    if (isOver()) {
      connection.close();
      throw new IOException("over");
    }
    return connection;
  }

  /** Closes it now. */
  void end(Closeable connection) throws IOException {
    open.remove(connection);
    connection.close();
  }

  /** Begins something beside the rest; at the very end nothing begins any more. */
  void start(Runnable work) {
    try {
      threads.execute(work);
    } catch (RejectedExecutionException over) {
      // whoever called is closed with the scene
    }
  }

  /**
   * Keeps so many attempts in flight, each on its own thread, until the scene is over.
   *
   * @param pause after each, so that attackers don't win by using up this machine
   */
  void repeat(int attempts, Duration pause, Attempt attempt) {
    for (int i = 0; i < attempts; i++) {
      int number = i;
      threads.execute(() -> insist(number, pause, attempt));
    }
  }

  private void insist(int number, Duration pause, Attempt attempt) {
    while (!isOver()) {
      try {
        attempt.make(number);
      } catch (IOException refused) {
        // tried again
      }
      pause(pause);
    }
  }

  /** Ends everything that goes on here. */
  @Override
  public void close() {
    over.countDown();
    for (Closeable connection : open) {
      try {
        connection.close();
      } catch (IOException gone) {
        // as wanted
      }
    }
    threads.close();
  }
}
