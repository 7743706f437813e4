package org.example.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Runs replicas as child processes, each with a log file in its folder. */
final class Processes implements AutoCloseable {
  private static final int PORTS = 16;
  private static final int EXIT_CODE_OF_SIGKILL = 128 + 9;

  private final Network network;
  private final Map<Node, Process> running = new ConcurrentHashMap<>();

  Processes(Network network) {
    this.network = network;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  /** Returns the first of 16 free ports below the ephemeral range. */
  static int freePorts() {
    return ThreadLocalRandom.current()
        .ints(100, 20_000, 30_000)
        .filter(first -> IntStream.range(first, first + PORTS).allMatch(Processes::isFree))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  void start(List<Node> nodes) throws IOException {
    for (Node node : nodes) {
      ProcessBuilder builder =
          new ProcessBuilder(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx192m",
              "-XX:TieredStopAtLevel=1",
              "-XX:+UseSerialGC",
              "-XX:-UsePerfData",
              "--enable-native-access=ALL-UNNAMED",
              // A killed process leaves its unpacked native libraries behind.
              "-Djava.io.tmpdir=" + network.folder(node),
              "--class-path=" + System.getProperty("java.class.path"),
              Main.class.getName(),
              network.root().toString(),
              "run",
              node.name());
      builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log(node).toFile()));
      running.put(node, builder.start());
    }
  }

  /** Sends SIGKILL to all the nodes before it waits for any of them. */
  void kill(List<Node> nodes) throws InterruptedException {
    List<Process> victims = nodes.stream().map(running::remove).toList();
    victims.forEach(Process::destroyForcibly);
    for (Process victim : victims) {
      assertEquals(EXIT_CODE_OF_SIGKILL, victim.waitFor(), "the exit code of one of " + nodes);
    }
  }

  List<Node> running(long clusterId) {
    return network.nodes(clusterId).stream().filter(running::containsKey).toList();
  }

  void assertAlive() {
    running.forEach((node, process) -> assertTrue(process.isAlive(), log(node) + " has ended"));
  }

  private Path log(Node node) {
    return network.folder(node).resolve("log");
  }

  @Override
  public void close() {
    running.values().forEach(process -> process.destroyForcibly().onExit().join());
  }
}
