package dev.mallard.testnet.packaging;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.Cli;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bridges two anvil chains with a release artifact, which sets up one validator on each, runs their
 * nodes and sends the transfers. The administrator's commands run in this JVM.
 */
abstract class InstallationTestBase {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final int SIGTERM_EXIT = 128 + 15;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final List<ChildProcess> started = new ArrayList<>();

  private record Validator(Path home, NodeApi api) {}

  /** Installs the artifact below {@link #folder}. */
  abstract void install() throws Exception;

  /** Prepares a validator's folder for the installation, and returns the value for --data. */
  abstract String prepare(Path home) throws Exception;

  /** Returns the command line that runs {@code mallard} on the files in a validator's folder. */
  abstract List<String> command(Path home, List<String> arguments);

  /** Returns the command line that runs a validator's node. */
  abstract List<String> nodeCommand(Path home);

  /** Checks the JVM of a node that has carried a transfer. */
  abstract void checkNode(Path home, ProcessHandle process) throws Exception;

  @AfterEach
  void stop() {
    started.reversed().forEach(ChildProcess::close);
  }

  @Test
  void nodesCarryTransfersBeforeAndAfterARestart() throws Exception {
    install();
    String admin = "--key=" + Accounts.keystore(folder, "admin", 0);
    String alphaFile = deploy("alpha", 1001, admin);
    String betaFile = deploy("beta", 1002, admin);
    Validator alpha = setUp("alpha", "beta");
    Validator beta = setUp("beta", "alpha");
    Cli.mallard(Choices.complete("connect", alphaFile, betaFile, admin, "--yes")).succeeds();

    Process alphaNode = startNode(alpha);
    Process betaNode = startNode(beta);
    transfer(alpha);
    checkNode(alpha.home(), jvm(alphaNode));
    checkNode(beta.home(), jvm(betaNode));

    // Buildah would pass SIGTERM on as SIGKILL.
    jvm(alphaNode).destroy();
    assertTrue(alphaNode.waitFor(TIMEOUT));
    assertEquals(SIGTERM_EXIT, alphaNode.exitValue());
    startNode(alpha);
    transfer(beta);
  }

  private String deploy(String name, long id, String admin) throws IOException {
    DevChain chain = DevChain.startPlain(folder, id, List.of("--block-time=1", "--mixed-mining"));
    started.add(chain.process());
    String file = folder.resolve(name + ".toml").toString();
    Cli.mallard("deploy", "--rpc=" + chain.rpcUrl(), "--out=" + file, admin, "--yes").succeeds();
    return file;
  }

  private Validator setUp(String chain, String remote) throws Exception {
    Path home = Files.createDirectory(folder.resolve(chain));
    Files.copy(folder.resolve(chain + ".toml"), home.resolve("local.toml"));
    Files.copy(folder.resolve(remote + ".toml"), home.resolve("remote.toml"));
    Accounts.keystore(home, "owner", 1);
    List<Integer> ports = FreePorts.pick(2);
    mallard(
        home,
        "validator",
        "setup",
        "--chain=local.toml",
        "--remote=remote.toml",
        Choices.rpc(home.resolve("local.toml")),
        "--endpoint=127.0.0.1:" + ports.getFirst(),
        "--listen-host=127.0.0.1",
        "--api-port=" + ports.getLast(),
        "--data=" + prepare(home),
        "--bond=40",
        "--fund=1",
        "--key=owner.json",
        "--yes");
    return new Validator(home, new NodeApi("http://127.0.0.1:" + ports.getLast()));
  }

  private Process startNode(Validator validator) throws IOException {
    Path log = Path.of(validator.home() + "-node.log");
    Process node = start(validator.home(), nodeCommand(validator.home()), log);
    waitForProcess(
        () -> ChildProcess.tail(log), TIMEOUT, () -> !node.isAlive() || validator.api().isLive());
    assertTrue(node.isAlive(), () -> ChildProcess.tail(log));
    return node;
  }

  private static ProcessHandle jvm(Process node) {
    return Stream.concat(Stream.of(node.toHandle()), node.descendants())
        .filter(process -> process.info().command().orElse("").endsWith("/bin/java"))
        .findFirst()
        .orElseThrow();
  }

  private void transfer(Validator from) throws Exception {
    String output =
        mallard(
            from.home(),
            "transfer",
            "--amount=0.001",
            "--chain=local.toml",
            "--chain=remote.toml",
            "--key=owner.json",
            "--wait",
            "--yes");
    assertContains(output, "executed");
  }

  private String mallard(Path home, String... arguments) throws Exception {
    return run(home, command(home, List.of(arguments)));
  }

  /** Runs a program that must succeed, and returns its output. */
  final String run(Path directory, List<String> command) throws Exception {
    Path log = Files.createTempFile(folder, "command", ".log");
    Process process = start(directory, command, log);
    assertTrue(process.waitFor(TIMEOUT), command::toString);
    String output = Files.readString(log).strip();
    assertEquals(0, process.exitValue(), () -> command + "\n" + output);
    return output;
  }

  private Process start(Path directory, List<String> command, Path log) throws IOException {
    Process process = ChildProcess.launch(command.getFirst(), command, directory, log);
    started.add(new ChildProcess(command.getFirst(), log, process.toHandle()));
    return process;
  }

  /** Returns a file that Maven has written to {@code bridge-node/target}. */
  static Path built(String name) {
    return Checkout.find("bridge-node/target/" + name)
        .orElseThrow(
            () -> new AssertionError(name + " is missing: run ./mvnw package -DskipTests"));
  }

  static String version() throws IOException {
    Properties project = new Properties();
    try (Reader reader = Files.newBufferedReader(built("maven-archiver/pom.properties"))) {
      project.load(reader);
    }
    return project.getProperty("version");
  }

  /** Returns a file of the kernel's view of a process, such as {@code maps}. */
  static String proc(ProcessHandle process, String file) throws IOException {
    return Files.readString(Path.of("/proc", Long.toString(process.pid()), file));
  }
}
