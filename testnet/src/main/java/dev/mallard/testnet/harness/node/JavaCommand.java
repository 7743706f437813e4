package dev.mallard.testnet.harness.node;

import dev.mallard.cli.Mallard;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the command lines that start a bridge node with this process's Java runtime and classes.
 */
public final class JavaCommand {
  /** The main class of a local network's nodes. */
  public static final String MAIN = LocalNode.class.getName();

  /**
   * The main class that operators run. A node started with it gets the JVM options of an operator's
   * installation, without the tuning for local networks.
   */
  public static final String INSTALLED = Mallard.class.getName();

  private JavaCommand() {}

  /**
   * Returns the command line of a node process.
   *
   * @param main the name of the main class
   * @param temporary the node's temporary folder, into which it unpacks native libraries
   */
  public static List<String> node(String main, Path config, Path temporary) {
    return node(main, config, temporary, System.getenv().getOrDefault("MALLARD_JAVA_OPTIONS", ""));
  }

  static List<String> node(String main, Path config, Path temporary, String extra) {
    List<String> command = shippedJvm(temporary, skipsLauncherArguments(main));
    if (main.equals(INSTALLED)) {
      Stream.of(extra.split("\\s+", -1)).filter(word -> !word.isEmpty()).forEach(command::add);
    } else {
      // Many nodes share one machine and most are short-lived, so the optimizing compiler is not
      // worth its cost.
      command.add("-XX:TieredStopAtLevel=1");
    }
    command.addAll(List.of(main, "node", "--config", config.toString()));
    return command;
  }

  /**
   * Returns a {@code java} command with the JVM options of an operator's node, in a list that the
   * caller completes.
   */
  public static List<String> shippedJvm(Path temporary) {
    return shippedJvm(temporary, true);
  }

  private static List<String> shippedJvm(Path temporary, boolean skipsLauncherArguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    String launched = System.getProperty("mallard.args", "");
    if (launched.isEmpty() || skipsLauncherArguments) {
      command.add("--enable-native-access=ALL-UNNAMED");
      command.add("--sun-misc-unsafe-memory-access=allow");
      command.add("-cp");
      command.add(
          System.getProperty("java.class.path", "")
              .replace(File.pathSeparator + File.pathSeparator, File.pathSeparator));
    } else {
      command.add("@" + launched);
    }
    command.addAll(JvmOptions.shipped());
    command.add("-Djava.io.tmpdir=" + temporary);
    // Without this option, Logback would prefer a logback-test.xml on a test class path.
    command.add("-Dlogback.configurationFile=logback.xml");
    return command;
  }

  /**
   * Returns whether to start the main class without the JVM argument file of the repository's
   * {@code ./mallard} script. Test classes are missing from the file's class path.
   */
  private static boolean skipsLauncherArguments(String main) {
    return !main.equals(MAIN) && !main.equals(INSTALLED);
  }
}
