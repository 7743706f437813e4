package dev.mallard.testnet.manual;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.manual.TutorialPage.Step;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs docs/tutorials/your-own-bridge.md in two shells. It differs from a reader only in that it
 * uses free ports, and confirms with {@code --yes} and {@code --admit}. {@code
 * -Dmallard.package=FOLDER} runs an unpacked package instead of this build's classes.
 */
final class OwnBridgeTutorial {
  private static final int COMMANDS_MAX = 14;
  private static final List<String> PORTS =
      List.of(
          "8545 8546 8081 8082 4001 7001 7002 7003 7004 8001 8002 8003 8004 8005 8006".split(" "));
  private static final Pattern FINGERPRINT = Pattern.compile("Fingerprint: sha256=([0-9a-f]{64})");

  private static final Pattern BRIDGE_KEY = Pattern.compile("your bridge key: (0x\\p{XDigit}{40})");

  /**
   * Matches a command that enters one organisation's folder, or runs {@code mallard} with no path
   * that leads out of the current folder.
   */
  private static final Pattern ISOLATED_COMMAND =
      Pattern.compile("(cd ~/rehearsal/[\\w-]+(; )?)?(mallard (?!.*(\\.\\.|[ =]/|&&))[^~;|`(]+)?");

  /**
   * A wrapper script for {@code mallard}. It logs each command's name, and adds {@code --yes} and
   * the {@code --admit} options in place of a reader's confirmations.
   */
  private static final String LAUNCHER =
      """
      #!/bin/sh
      echo "$1" >> "$HOME/commands"
      if [ "$1" = connect ]; then set -- "$@" $(cat "$HOME/admitted"); fi
      case $1 in deploy | validator | connect | transfer | token) set -- "$@" --yes ;; esac
      exec PROGRAM "$@"
      """;

  private final Path home;
  private final List<Integer> ports = FreePorts.pick(PORTS.size());
  private final TutorialPage page = new TutorialPage("your-own-bridge.md", this::withFreePorts);
  private final List<Step> prepare = new ArrayList<>(page.take("Prepare"));
  private final List<Step> deploy = new ArrayList<>(page.take("1."));
  private final List<Step> announce = page.take("2.");
  private final List<Step> register = new ArrayList<>(page.take("3."));
  private final List<Step> connect = new ArrayList<>(page.take("4."));
  private final List<Step> protect = new ArrayList<>(page.take("7."));
  private final List<Step> cleanUp = page.take("Clean up");
  private final List<Step> algorand = page.take("With Algorand");
  private final List<Step> use = page.takeRest();

  OwnBridgeTutorial(Path home) throws IOException {
    this.home = home;
  }

  /** Applies the changes of the page's section on Algorand. */
  OwnBridgeTutorial withAlgorand() {
    assertEquals(7, algorand.size());
    prepare.add(algorand.get(0));
    deploy.set(1, algorand.get(1));
    register.set(1, algorand.get(2));
    connect.set(0, algorand.get(3));
    connect.set(1, algorand.get(4));
    protect.set(0, algorand.get(5));
    protect.set(1, algorand.get(6));
    return this;
  }

  void run() throws IOException {
    Stream.of(deploy, register, connect, use)
        .flatMap(List::stream)
        .flatMap(step -> step.commands().stream())
        .forEach(line -> assertTrue(ISOLATED_COMMAND.matcher(line).matches(), line));
    Map<String, String> environment = Map.of("PATH", install() + ":" + System.getenv("PATH"));
    Path commands = home.resolve("commands");
    try (TutorialShell first = new TutorialShell(home, environment);
        TutorialShell second = new TutorialShell(home, environment)) {
      first.run(prepare);
      Stream.of("8545", "8546", "8081", "8082").forEach(this::awaitServer);
      Files.delete(commands);

      String urls = withFingerprints(first.run(deploy));
      first.run(urls);
      second.run(urls);
      Files.write(
          home.resolve("admitted"),
          BRIDGE_KEY
              .matcher(first.run(register))
              .results()
              .map(key -> "--admit=" + key.group(1))
              .toList());
      first.start(connect.getFirst().script());
      first.awaitOutput("Waiting for the administrator");
      second.run(connect.subList(1, connect.size()));
      connect.getFirst().assertPrinted(first.finish());
      first.run(use);

      List<String> counted = Files.readAllLines(commands);
      assertTrue(counted.size() <= COMMANDS_MAX, counted::toString);
      first.run(protect);
      mallard("audit", "--dir", home.resolve("rehearsal/user").toString()).succeeds();
      first.run(cleanUp);
    }
  }

  private String withFreePorts(String text) {
    return Pattern.compile("\\b(" + String.join("|", PORTS) + ")\\b")
        .matcher(text)
        .replaceAll(port -> ports.get(PORTS.indexOf(port.group())).toString());
  }

  private String withFingerprints(String deployOutput) {
    String script = announce.stream().map(Step::script).collect(joining());
    Matcher printed = FINGERPRINT.matcher(deployOutput);
    for (String placeholder : List.of("ALPHA_FINGERPRINT", "BETA_FINGERPRINT")) {
      assertTrue(printed.find(), deployOutput);
      script = script.replace(placeholder, printed.group(1));
    }
    return script;
  }

  private void awaitServer(String pagePort) {
    int port = ports.get(PORTS.indexOf(pagePort));
    waitForProcess(
        "the server on the page's port " + pagePort,
        Duration.ofMinutes(1),
        () -> {
          try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
          }
        });
  }

  /** Returns a new folder with the programs {@code mallard} and {@code anvil}. */
  private Path install() throws IOException {
    Path bin = Files.createDirectory(home.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("anvil"), DevChain.program());
    String program =
        program().stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(joining(" "));
    Path launcher = Files.writeString(bin.resolve("mallard"), LAUNCHER.replace("PROGRAM", program));
    assertTrue(launcher.toFile().setExecutable(true));
    return bin;
  }

  private List<String> program() {
    String unpacked = System.getProperty("mallard.package", "");
    if (!unpacked.isEmpty()) {
      return List.of(Path.of(unpacked, "bin", "mallard").toAbsolutePath().toString());
    }
    List<String> command = JavaCommand.shippedJvm(home);
    String launcherArguments = System.getProperty("mallard.args", "");
    if (!launcherArguments.isEmpty()) {
      // The system tests have the launcher's ahead-of-time cache, which shortens each start.
      command =
          new ArrayList<>(
              List.of(
                  command.getFirst(),
                  "@" + launcherArguments,
                  "-Xmx256m",
                  "-Djava.io.tmpdir=" + home));
    }
    command.addAll(List.of("-XX:TieredStopAtLevel=1", JavaCommand.INSTALLED));
    return command;
  }
}
