package dev.mallard.testnet.bench.network;

import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Links two Linux network bridges with an artificial delay. It uses the programs of Debian's vde2
 * package, because many kernels lack support for delaying packets.
 */
final class DelayedLink implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

  private final List<Process> processes = new ArrayList<>();

  /**
   * Links the two existing Linux network bridges named {@code near} and {@code far} in the given
   * network namespace.
   *
   * @param roundTripMillis the added round-trip time, half of which applies in each direction
   * @param folder the folder for the control sockets of the {@code vde_switch} processes
   */
  DelayedLink(String namespace, String near, String far, int roundTripMillis, Path folder)
      throws IOException {
    try {
      for (String bridge : List.of(near, far)) {
        String socket = folder.resolve(bridge).toString();
        String port = bridge + "w";
        start("ip", "netns", "exec", namespace, "vde_switch", "-s", socket, "-t", port);
        // The control socket and the interface appear one after the other.
        List<String> attach =
            List.of("ip", "-n", namespace, "link", "set", port, "master", bridge, "up");
        if (!Await.until(
            START_TIMEOUT,
            () -> Files.exists(Path.of(socket, "ctl")) && CommandResult.run(attach).isSuccess())) {
          throw new IOException("vde_switch did not start; it needs /dev/net/tun");
        }
      }
      start(
          "wirefilter",
          "-v",
          folder.resolve(near) + ":" + folder.resolve(far),
          "-d",
          Integer.toString(roundTripMillis / 2));
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Returns why this machine cannot provide a delayed link, or empty if it can. */
  static Optional<String> unavailableReason() {
    return CommandResult.run(List.of("sh", "-c", "command -v vde_switch && command -v wirefilter"))
            .isSuccess()
        ? Optional.empty()
        : Optional.of("WAN emulation needs vde_switch and wirefilter (Debian's package vde2)");
  }

  /**
   * Starts one of the vde2 programs, and keeps its standard input open, because the program exits
   * when that closes.
   */
  private void start(String... command) throws IOException {
    processes.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start());
  }

  @Override
  public void close() {
    processes.reversed().forEach(Process::destroyForcibly);
  }
}
