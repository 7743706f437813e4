package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.cli.node.NodeCommand;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.MallardNode;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.operations.family.Families;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A validator's folder, and its {@code mallard run} in this JVM. */
public final class ValidatorNode implements NodeEnvironment {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  public final Path home;
  public final int apiPort;
  public final List<Channel> peerSockets = new CopyOnWriteArrayList<>();
  private volatile MallardNode running;
  private Thread stopper;
  private ChildProcess process;

  private ValidatorNode(Path home, int apiPort) {
    this.home = home;
    this.apiPort = apiPort;
  }

  /** Runs {@code mallard init} with free ports. It generates a key unless the folder has one. */
  public static ValidatorNode init(Path home, Path chain, Path remote, String rpc)
      throws IOException {
    List<Integer> ports = FreePorts.pick(2);
    ValidatorNode node = new ValidatorNode(home, ports.getLast());
    BridgeAddress _ = node.bridgeKey();
    mallard(
            "init",
            "--dir=" + home,
            "--chain=" + chain,
            "--remote=" + remote,
            "--rpc=" + rpc,
            "--endpoint=127.0.0.1:" + ports.getFirst(),
            "--listen-host=127.0.0.1",
            "--api-port=" + node.apiPort)
        .succeeds();
    return node;
  }

  /** Like {@link #init(Path, Path, Path, String)}, with the RPC of the chain file. */
  public static ValidatorNode init(Path home, Path chain, Path remote) throws IOException {
    return init(home, chain, remote, Families.read(chain).rpc().toString());
  }

  /** Reads a configuration that must be valid, with settings that override its keys. */
  public static NodeConfig readConfig(Path file, Map<String, String> settings) {
    ConfigResult read = ConfigFile.read(file, Map.of(), settings);
    return assertInstanceOf(ConfigResult.Valid.class, read, read::toString).config();
  }

  @Override
  public void onPeerSocket(Channel socket) {
    peerSockets.add(socket);
  }

  public Path config() {
    return home.resolve("node.toml");
  }

  public BridgeAddress bridgeKey() throws IOException {
    return new NodeFolder(home, new SecureRandom())
        .makeKey(SignatureSchemes.fastest(), 1 << 4)
        .address();
  }

  /** Replaces each match of a pattern in the configuration, and returns the previous text. */
  public String edit(String pattern, String replacement) throws IOException {
    String before = Files.readString(config());
    String after = before.replaceAll(pattern, replacement);
    assertNotEquals(before, after);
    Files.writeString(config(), after);
    return before;
  }

  public String[] command(Object... arguments) {
    return words(arguments, "--config", config());
  }

  /** Starts the node. Each setting has the form KEY=VALUE. */
  public void start(String... settings) throws Exception {
    List<String> options = Stream.of(settings).map(setting -> "--set=" + setting).toList();
    CompletableFuture<Thread> hook = new CompletableFuture<>();
    NodeCommand run =
        new NodeCommand(config -> running = MallardNode.start(config, this), hook::complete);
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          int code =
              new CommandLine(run).execute(command("--set", "chain.poll-millis=200", options));
          hook.completeExceptionally(new AssertionError("the node exited with " + code));
        });
    stopper = hook.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Starts a release as a process. */
  public void startReleased(ReleasedProgram release) throws Exception {
    process =
        ChildProcess.start(
            "released", release.command(command("run")), home, home.resolve("node.log"));
  }

  public void stop() {
    if (process != null) {
      process.close();
    }
    if (stopper != null) {
      stopper.start();
      waitForProcess("the node to stop", TIMEOUT, () -> !stopper.isAlive());
      stopper = null;
    }
  }

  public NodeView view() {
    return running.view();
  }

  public Optional<NodeStatus.Health> health(String code) {
    return running.view().status().health().stream()
        .filter(check -> check.code().equals(code))
        .findFirst();
  }

  public HttpEndpoint api() {
    return new HttpEndpoint(URI.create("http://127.0.0.1:" + apiPort), TIMEOUT, 1 << 20)
        .withHeader("accept", "application/json");
  }

  public JsonNode get(String path) throws IOException {
    return JsonMapper.shared().readTree(api().throttled(Duration.ofSeconds(4)).getOrThrow(path));
  }

  public void awaitStatus(String message, String status) {
    await(
        message + " to be " + status,
        () -> get("/v1/messages/" + message).path("status").asString().equals(status));
  }

  public void await(String description, Callable<Boolean> condition) {
    waitForProcess(
        () -> description + " at " + home.getFileName() + ": " + running.view().status().health(),
        TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        condition);
  }
}
