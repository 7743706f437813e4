package dev.mallard.testnet.scenarios.demo.forgery;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A {@code mallard watch} process, and a client of its status. */
public record WatcherProcess(ChildProcess process, NodeApi api) implements AutoCloseable {
  /**
   * Starts a watcher with its data below {@code folder}.
   *
   * @param ownChains the files of the local chains whose RPC URLs the watcher is to use
   * @param launcher starts a process with the given command line
   */
  public static WatcherProcess start(
      Path folder,
      List<Path> ownChains,
      List<String> options,
      IoFunction<List<String>, ChildProcess> launcher)
      throws IOException {
    int port = FreePorts.pick(1).getFirst();
    List<String> command = JavaCommand.shippedJvm(Files.createDirectories(folder));
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            JavaCommand.INSTALLED,
            "watch",
            "--api-port=" + port,
            "--data-dir=" + folder.resolve("data")));
    command.addAll(rpcOptions(ownChains));
    command.addAll(options);
    return new WatcherProcess(launcher.apply(command), new NodeApi("http://127.0.0.1:" + port));
  }

  /**
   * Returns the {@code --rpc} options that make a watcher use the RPC URL in each of the given
   * chain files.
   */
  public static List<String> rpcOptions(List<Path> chainFiles) throws IOException {
    List<String> options = new ArrayList<>();
    for (Path file : chainFiles) {
      ChainDescriptor chain = Families.read(file);
      options.add("--rpc=" + chain.id() + "=" + chain.rpc());
    }
    return options;
  }

  /**
   * Returns the watcher's status as JSON, or Jackson's {@link MissingNode} while the watcher does
   * not respond.
   */
  public JsonNode status() {
    try {
      return api.read("/v1/watch");
    } catch (IOException starting) {
      return MissingNode.getInstance();
    }
  }

  /** Returns whether the watcher is ready, has audited the bridge, and has verified every entry. */
  public boolean isUpToDate() {
    JsonNode status = status();
    return status.path("ready").asBoolean(false)
        && status.hasNonNull("auditedAt")
        && status
            .path("streams")
            .valueStream()
            .allMatch(stream -> stream.path("accepted").equals(stream.path("verified")));
  }

  /** Returns the detail of an active alert of a kind. */
  public Optional<String> alert(String kind) {
    return status()
        .path("alerts")
        .valueStream()
        .filter(alert -> alert.path("kind").asString().equals(kind))
        .map(alert -> alert.path("detail").asString())
        .findFirst();
  }

  /** Returns whether the watcher responds, and has no alert of a kind. */
  public boolean lacksAlert(String kind) {
    JsonNode alerts = status().path("alerts");
    return alerts.isArray()
        && alerts.valueStream().noneMatch(alert -> alert.path("kind").asString().equals(kind));
  }

  @Override
  public void close() {
    process.close();
  }
}
