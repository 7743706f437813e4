package dev.mallard.testnet.bench.contender;

import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.network.Hosts;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.ShutdownHook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of real Kafka brokers. Each is a process on its own host, and each stores all data. */
final class KafkaBrokers implements AutoCloseable {
  /** The number of brokers: the smallest that tolerates one failure. */
  static final int COUNT = 3;

  private static final String PROJECT = "testnet/src/main/kafka/pom.xml";

  /** An arbitrary cluster id. */
  private static final String CLUSTER_ID = "bWFsbGFyZC1iZW5jaC0wMA";

  /**
   * The shell script that formats a broker's storage with Kafka's separate tool, and then starts
   * the broker.
   */
  private static final String START =
      "\"$0\" -XX:TieredStopAtLevel=1 -cp \"$1\" kafka.tools.StorageTool format -t \"$2\" -c \"$3\""
          + " && exec \"$0\" -Xmx512m -cp \"$1\" kafka.Kafka \"$3\"";

  private final List<String> brokers;
  private final List<String> controllers;
  private final List<ChildProcess> processes = new ArrayList<>();
  private final ShutdownHook exit = new ShutdownHook(this::kill);
  private boolean isKilled;

  /**
   * Starts the brokers without waiting for them to be ready.
   *
   * @param host the number of the first broker's host; the other brokers use the following hosts
   * @param folder the folder for the brokers' configuration, data and logs
   */
  KafkaBrokers(Hosts hosts, int host, Path folder) throws IOException {
    String classPath = classPath();
    List<Integer> ports = FreePorts.pick(2 * COUNT);
    this.brokers =
        IntStream.range(0, COUNT)
            .mapToObj(i -> hosts.address(host + i) + ":" + ports.get(i))
            .toList();
    this.controllers =
        IntStream.range(0, COUNT)
            .mapToObj(i -> hosts.address(host + i) + ":" + ports.get(COUNT + i))
            .toList();
    try {
      for (int i = 0; i < COUNT; i++) {
        Path config = folder.resolve("broker-" + i + ".properties");
        Files.writeString(config, config(i, folder.resolve("broker-" + i)));
        List<String> command =
            List.of("sh", "-c", START, java(), classPath, CLUSTER_ID, config.toString());
        String name = "broker-" + i;
        hosts.run(host + i, () -> start(name, command, folder));
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private synchronized void start(String name, List<String> command, Path folder)
      throws IOException {
    if (isKilled) {
      throw new IOException("the brokers are shutting down");
    }
    processes.add(ChildProcess.start(name, command, folder, folder.resolve(name + ".log")));
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /**
   * Returns Kafka's class path. Maven fetches the jars on first use, because no other Mallard
   * command needs them.
   */
  private static String classPath() throws IOException {
    Path project =
        Checkout.find(PROJECT).orElseThrow(() -> new IOException("there is no " + PROJECT));
    Path repository = project.resolve("../../../../..").normalize();
    Path file = repository.resolve("target/kafka.classpath");
    if (!Files.exists(file)
        || Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(project)) < 0) {
      CommandResult maven =
          CommandResult.run(
              List.of(
                  repository.resolve("mvnw").toString(),
                  "-q",
                  "-f",
                  project.toString(),
                  "dependency:build-classpath",
                  "-Dmdep.outputFile=" + file));
      if (!maven.isSuccess()) {
        throw new IOException("Kafka cannot be fetched: " + maven.output());
      }
    }
    return Files.readString(file).strip();
  }

  private String config(int broker, Path log) {
    return String.join(
        "\n",
        "process.roles=broker,controller",
        "node.id=" + broker,
        "controller.quorum.voters="
            + IntStream.range(0, COUNT)
                .mapToObj(i -> i + "@" + controllers.get(i))
                .collect(Collectors.joining(",")),
        "listeners=BROKER://" + brokers.get(broker) + ",CONTROLLER://" + controllers.get(broker),
        "listener.security.protocol.map=BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "inter.broker.listener.name=BROKER",
        "controller.listener.names=CONTROLLER",
        "log.dirs=" + log,
        "min.insync.replicas=2",
        "offsets.topic.replication.factor=" + COUNT,
        "message.max.bytes=" + 2 * Batches.MESSAGE_BYTES_MAX,
        "replica.fetch.max.bytes=" + 2 * Batches.MESSAGE_BYTES_MAX,
        "");
  }

  /** Returns the bootstrap addresses for clients, separated by commas. */
  String addresses() {
    return String.join(",", brokers);
  }

  /**
   * Verifies that all brokers are running.
   *
   * @throws IllegalStateException if a broker has exited
   */
  void check() {
    for (ChildProcess process : processes) {
      if (!process.isAlive()) {
        throw new IllegalStateException(process.name() + " has exited:\n" + process.logTail());
      }
    }
  }

  /** Returns the total CPU time of the brokers. */
  long cpuNanos() {
    return processes.stream()
        .flatMap(process -> ProcessHandle.of(process.pid()).stream())
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(java.time.Duration::toNanos)
        .sum();
  }

  private synchronized void kill() {
    isKilled = true;
    // The brokers' data is discarded, so they need no graceful shutdown.
    processes.forEach(ChildProcess::killNow);
  }

  @Override
  public void close() {
    kill();
    exit.close();
  }
}
