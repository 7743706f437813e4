package dev.mallard.testnet.convergence;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.MallardNode;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A validator's node, which runs the current build in this JVM, or any build as a process. */
final class TestNode implements AutoCloseable {
  private final Path file;
  private NodeConfig config;
  private final HttpEndpoint api;
  private MallardNode current;
  private ChildProcess process;

  TestNode(Path home) {
    file = home.resolve("node.toml");
    configure(Map.of());
    api =
        new HttpEndpoint(
                URI.create("http://127.0.0.1:" + config.api().port()),
                Duration.ofMinutes(1),
                1 << 24)
            .withHeader("accept", "application/json");
  }

  /** Overrides keys of the configuration file from the next {@link #start()} on. */
  void configure(Map<String, String> keys) {
    config =
        assertInstanceOf(ConfigResult.Valid.class, ConfigFile.read(file, Map.of(), keys)).config();
  }

  RsmId chain() {
    return config.chain().id();
  }

  boolean isCurrent() {
    return current != null;
  }

  /** Starts the current build, unless it is running. */
  void start() throws IOException {
    if (current == null) {
      TwoChains.log(this + " starts");
      current = MallardNode.start(config);
    }
  }

  /** Starts the current build as a process, with the slowest backfill. */
  void startKillable() throws IOException {
    List<String> command =
        new ArrayList<>(JavaCommand.node(JavaCommand.INSTALLED, file, file.getParent()));
    command.addAll(List.of("--set", "index.reads-per-second=1"));
    startProcess(command);
  }

  void kill() {
    TwoChains.log(this + " is killed");
    process.killNow();
    process = null;
  }

  private void startProcess(List<String> command) throws IOException {
    process =
        ChildProcess.start(toString(), command, file.getParent(), file.resolveSibling("node.log"));
  }

  void loseFolder() throws IOException {
    close();
    TwoChains.log(this + " loses its data folder");
    NetworkFolder.deleteTree(config.dataFolder());
  }

  /**
   * Returns the response to a REST request, or its problem document if the status is 404 or 503.
   */
  JsonNode get(String path) throws IOException {
    assertTrue(process == null || process.isAlive(), () -> process.logTail());
    try {
      return JsonMapper.shared().readTree(api.throttled(Duration.ofSeconds(4)).getOrThrow(path));
    } catch (HttpStatusException refusal) {
      assertTrue(
          Set.of(404, 503).contains(refusal.status()),
          () -> this + path + ": " + refusal.rawBody());
      return JsonMapper.shared().readTree(refusal.rawBody());
    }
  }

  Optional<JsonNode> overdue(StreamId stream) throws IOException {
    return get("/v1/status")
        .path("overdue")
        .valueStream()
        .filter(warning -> warning.path("stream").asString().equals(stream.toString()))
        .findAny();
  }

  /** Returns the messages on all pages of a search, by their ids. */
  Map<String, JsonNode> search(String query) throws IOException {
    Map<String, JsonNode> found = new LinkedHashMap<>();
    String next = "";
    do {
      JsonNode page = get(query + (next.isEmpty() ? "" : "&before=" + next));
      for (JsonNode message : page.path(page.has("transfers") ? "transfers" : "messages")) {
        found.put(message.path("id").asString(), message);
      }
      next = page.path("next").asString("");
    } while (!next.isEmpty());
    return found;
  }

  @Override
  public void close() {
    if (current != null) {
      TwoChains.log(this + " stops");
      current.close();
      current = null;
    }
    if (process != null) {
      process.close();
      process = null;
    }
  }

  @Override
  public String toString() {
    return file.getParent().getFileName().toString();
  }
}
