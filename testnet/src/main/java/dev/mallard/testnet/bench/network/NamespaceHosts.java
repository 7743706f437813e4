package dev.mallard.testnet.bench.network;

import dev.mallard.chain.http.internal.VertxSetup;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.ShutdownHook;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Gives each replica its own Linux network namespace, which requires root and the tools {@code ip}
 * and {@code tc}. A socket belongs to the namespace of the thread that opens it, so all replicas
 * can stay in this process. The bridges between the hosts are in one more namespace, so the
 * machine's own interfaces and firewall play no part.
 */
final class NamespaceHosts implements Hosts {
  private static final String SUBNET = "10.203.0.";
  private static final int SECONDS_MAX = 20;
  private static final int OPEN_READ_ONLY = 0;

  /**
   * The original network namespace: that of the process's initial thread, which runs no Java code
   * and so never leaves it.
   */
  private static final String OWN_NAMESPACE = "/proc/self/ns/net";

  private static final MethodHandle OPEN =
      function("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
  private static final MethodHandle SETNS =
      function("setns", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
  private static final MethodHandle CLOSE = function("close", ValueLayout.JAVA_INT);

  private static final String NEAR = "near";
  private static final String FAR = "far";

  private final String prefix = prefix(ProcessHandle.current().pid());
  private final String switches = prefix + "switches";
  private final Path script;
  private final Network network;
  private final int near;
  private final int hosts;
  private final List<Vertx> loops = new ArrayList<>();
  private @Nullable DelayedLink link;

  private final ShutdownHook exit = new ShutdownHook(this::remove);
  private boolean isRemoved;

  /**
   * Creates the hosts, of which there must be fewer than 250.
   *
   * @param near the number of hosts for the source cluster, which are numbered first
   * @param far the number of hosts for the destination cluster, including any Kafka brokers
   * @param folder a folder for temporary files
   */
  NamespaceHosts(Network network, int near, int far, Path folder) throws IOException {
    this.network = network;
    this.script = folder.resolve("network-commands");
    this.near = near;
    this.hosts = near + far;
    boolean isCreated = false;
    try {
      createSwitches(folder);
      for (int i = 0; i < hosts; i++) {
        createHost(i);
        Vertx vertx = VertxSetup.builder(new VertxOptions().setEventLoopPoolSize(1)).build();
        loops.add(vertx);
        String namespace = "/run/netns/" + name(i);
        Executor loop = task -> vertx.runOnContext(_ -> task.run());
        Hosts.await(
            CompletableFuture.runAsync(() -> enter(namespace), loop),
            SECONDS_MAX,
            "a host cannot be used");
      }
      isCreated = true;
    } finally {
      if (!isCreated) {
        close();
      }
    }
  }

  /** Returns why this machine cannot provide network namespaces, or empty if it can. */
  static Optional<String> unavailableReason() {
    CommandResult probe =
        CommandResult.run(
            List.of("sh", "-c", "ip netns add mallard-$$ && ip netns del mallard-$$ && tc -V"));
    return probe.isSuccess()
        ? Optional.empty()
        : Optional.of("it needs root and the tools ip and tc (iproute2): " + probe.output());
  }

  private String name(int number) {
    return prefix + number;
  }

  private boolean isNear(int number) {
    return number < near;
  }

  private static String prefix(long pid) {
    return "mallard-bench-" + pid + "-";
  }

  private synchronized void createSwitches(Path folder) throws IOException {
    createNamespace(switches);
    for (String bridge : List.of(NEAR, FAR)) {
      batch(
          "ip",
          switches,
          List.of("link add " + bridge + " type bridge", "link set " + bridge + " up"));
    }
    if (network instanceof Network.Wan wan) {
      link = new DelayedLink(switches, NEAR, FAR, wan.roundTripMillis(), folder);
    }
  }

  private synchronized void createNamespace(String name) throws IOException {
    if (isRemoved) {
      throw new IOException("the hosts are being removed");
    }
    CommandResult.runOrThrow("ip", "netns", "add", name);
  }

  private synchronized void createHost(int number) throws IOException {
    String host = name(number);
    String port = "port" + number;
    String bridge = network instanceof Network.Wan && !isNear(number) ? FAR : NEAR;
    createNamespace(host);
    batch(
        "ip",
        switches,
        List.of(
            "link add " + port + " type veth peer name eth0 netns " + host,
            "link set " + port + " master " + bridge + " up"));
    batch(
        "ip",
        host,
        List.of(
            "addr add " + address(number) + "/24 dev eth0", "link set eth0 up", "link set lo up"));
    switch (network) {
      case Network.Loopback none -> {}
      case Network.Interfaces(String rate) -> {
        String limit = " root tbf rate " + rate + " burst 64kb latency 100ms";
        batch("tc", host, List.of("qdisc add dev eth0" + limit));
        batch("tc", switches, List.of("qdisc add dev " + port + limit));
      }
      case Network.Wan(String rate, int roundTripMillis) -> limitEachPair(number, rate);
    }
  }

  /**
   * Limits the bandwidth from the given host to each host across the simulated WAN, with a separate
   * {@code tc} queue for each.
   */
  private void limitEachPair(int number, String rate) throws IOException {
    List<String> commands = new ArrayList<>(List.of("qdisc add dev eth0 root handle 1: htb"));
    for (int other = 0; other < hosts; other++) {
      if (isNear(other) != isNear(number)) {
        String queue = "1:" + Integer.toHexString(other + 1);
        commands.add("class add dev eth0 parent 1: classid " + queue + " htb rate " + rate);
        String match = "u32 match ip dst " + address(other);
        commands.add("filter add dev eth0 parent 1: protocol ip " + match + " flowid " + queue);
      }
    }
    batch("tc", name(number), commands);
  }

  /** Runs commands of {@code ip} or {@code tc} in a namespace, all in one process. */
  private void batch(String tool, String namespace, List<String> commands) throws IOException {
    CommandResult.runOrThrow(
        tool, "-n", namespace, "-batch", Files.write(script, commands).toString());
  }

  /** Moves the calling thread into the namespace, to which its new sockets then belong. */
  private static void enter(String namespace) {
    try (Arena arena = Arena.ofConfined()) {
      int file = (int) OPEN.invokeExact(arena.allocateFrom(namespace), OPEN_READ_ONLY);
      int entered = (int) SETNS.invokeExact(file, 0);
      int closed = (int) CLOSE.invokeExact(file);
      if (entered != 0 || closed != 0) {
        throw new IllegalStateException("cannot enter " + namespace);
      }
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("cannot enter " + namespace, e);
    }
  }

  /**
   * Returns a handle to a C library function that returns an int. The {@code mallard} launcher
   * starts the JVM with the native access that this needs.
   */
  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, MemoryLayout... arguments) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name),
        FunctionDescriptor.of(ValueLayout.JAVA_INT, arguments));
  }

  @Override
  public String address(int number) {
    return SUBNET + (number + 1);
  }

  @Override
  public Vertx vertx(int number) {
    return loops.get(number);
  }

  @Override
  public void run(int number, Work work) throws IOException {
    enter("/run/netns/" + name(number));
    try {
      work.run();
    } finally {
      enter(OWN_NAMESPACE);
    }
  }

  @Override
  public void close() {
    loops.forEach(vertx -> {
      var _ = vertx.close();
    });
    remove();
    exit.close();
  }

  /** Deletes all namespaces, interfaces and bridges, ignoring those that were never created. */
  private synchronized void remove() {
    isRemoved = true;
    if (link != null) {
      link.close();
    }
    removeAll(ProcessHandle.current().pid());
  }

  /** Deletes the namespaces of a process, and with them their interfaces. */
  static void removeAll(long pid) {
    for (String word :
        CommandResult.run(List.of("ip", "netns", "list")).output().split("\\s+", -1)) {
      if (word.startsWith(prefix(pid))) {
        CommandResult _ = CommandResult.run(List.of("ip", "netns", "del", word));
      }
    }
  }
}
