package dev.mallard.testnet.app;

import dev.mallard.cli.cache.ClassList;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.ShutdownHook;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkShutdown;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code mallard warm-up}, which records the classes that nodes and commands load on a
 * local network. With {@code --save}, it rewrites the checkout's lists, from which builds make the
 * AOT caches (ADR 36).
 */
@Command(
    name = "warm-up",
    hidden = true,
    description =
        "Record the classes that nodes and commands load, so that the JVM can cache them.")
final class WarmUpCommand extends BaseCommand {
  private static final String LISTS = "bridge-node/src/main/resources/dev/mallard/cli/cache";

  /**
   * A class name that identifies the class list recorded by {@code testnet up}. That list is
   * skipped, because the command loads many classes that no node needs.
   */
  private static final String STARTER = "dev/mallard/testnet/harness/NetworkStarter ";

  @Option(names = "--save", description = "Rewrite the class lists in the checkout's sources.")
  private boolean saves;

  @Override
  public Integer call() throws IOException {
    NetworkFolder scratch = NetworkFolder.temporary();
    try {
      scratch.create();
      Path nodes = Files.createDirectories(scratch.temporaryFiles("nodes"));
      Path commands = Files.createDirectories(scratch.temporaryFiles("commands"));
      exercise(nodes, commands);
      merge(nodes, "node.classes");
      merge(commands, "command.classes");
      return ExitCode.OK;
    } finally {
      scratch.remove();
    }
  }

  private void exercise(Path nodes, Path commands) throws IOException {
    NetworkFolder network = NetworkFolder.temporary();
    String folder = "--dir=" + network.root();
    // The network outlives the command that starts it, so Ctrl-C alone would leave it running.
    try (ShutdownHook _ = new ShutdownHook(() -> stop(network))) {
      run(nodes, MallardTestnet.class.getName(), "testnet", "up", "--stakes=1,1/1", folder);
      // A local network's nodes have their own main class, so also record the main class that
      // operators run.
      run(nodes, JavaCommand.INSTALLED, "run", "--example-config");
      run(commands, JavaCommand.INSTALLED, "transfer", "--amount=0.001", "--yes", "--wait", folder);
      run(commands, JavaCommand.INSTALLED, "status", folder);
    } finally {
      // Stop the nodes, because a JVM completes its list of loaded classes only when it exits.
      NetworkShutdown.down(network);
    }
  }

  private void stop(NetworkFolder network) {
    try {
      NetworkShutdown.down(network);
    } catch (IOException failed) {
      err().println("cannot stop the network in " + network.root() + ": " + failed.getMessage());
    }
  }

  /**
   * Runs a main class. Its JVM, and each JVM that it starts, writes a list of the classes that it
   * loads to the folder {@code recordings}.
   */
  private static void run(Path recordings, String... mainAndArguments) throws IOException {
    String option = "-XX:DumpLoadedClassList=" + recordings.resolve("%p.list");
    List<String> command = new ArrayList<>(List.of("env", "JAVA_TOOL_OPTIONS='" + option + "'"));
    command.addAll(JavaCommand.shippedJvm(recordings));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Dmallard.home=" + Checkout.home()));
    command.addAll(List.of(mainAndArguments));
    CommandResult.run(command).orThrow();
  }

  private void merge(Path recordings, String name) throws IOException {
    ClassList classes = new ClassList();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(recordings, "*.list")) {
      for (Path file : files) {
        List<String> lines = Files.readAllLines(file);
        if (lines.stream().noneMatch(line -> line.startsWith(STARTER))) {
          classes.addRecording(lines);
        }
      }
    }
    if (saves) {
      out().println("Wrote " + Files.write(Checkout.home().resolve(LISTS, name), classes.lines()));
    } else {
      out().println("Recorded " + classes.lines().size() + " lines; --save writes them to " + name);
    }
  }
}
