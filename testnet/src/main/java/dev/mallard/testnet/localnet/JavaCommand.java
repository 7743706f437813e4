package dev.mallard.testnet.localnet;

import dev.mallard.app.Mallard;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** How this very program is started again, as a node: same Java, same classes. */
public final class JavaCommand {
  /** The program that nodes are. */
  static final String MAIN = LocalNode.class.getName();

  /**
   * The program that operators run. It gets the installed launcher's JVM options, and no others.
   */
  public static final String INSTALLED = Mallard.class.getName();

  private JavaCommand() {}

  /**
   * The command line of a node process.
   *
   * @param main class of the program
   * @param temporary where it unpacks libraries and the like
   */
  public static List<String> node(String main, Path config, Path temporary) {
    List<String> command = shippedJvm(temporary, isBare(main));
    if (main.equals(INSTALLED)) {
      String extra = System.getenv().getOrDefault("MALLARD_JAVA_OPTIONS", "");
      Stream.of(extra.split("\\s+", -1)).filter(word -> !word.isEmpty()).forEach(command::add);
    } else {
      // Many nodes share a machine and few live long, so the optimizing compiler would not pay.
      command.add("-XX:TieredStopAtLevel=1");
    }
    command.addAll(List.of(main, "node", "--config", config.toString()));
    return command;
  }

  /** Java with the options of an operator's node, in a list that the caller completes. */
  public static List<String> shippedJvm(Path temporary) {
    return shippedJvm(temporary, false);
  }

  private static List<String> shippedJvm(Path temporary, boolean isBare) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    String launched = System.getProperty("mallard.args", "");
    if (launched.isEmpty() || isBare) {
      command.add("--enable-native-access=ALL-UNNAMED");
      command.add("--sun-misc-unsafe-memory-access=allow");
      command.add("-XX:+UseSerialGC");
      command.add("-cp");
      command.add(
          System.getProperty("java.class.path", "")
              .replace(File.pathSeparator + File.pathSeparator, File.pathSeparator));
    } else {
      command.add("@" + launched);
    }
    command.addAll(nodeOptions());
    command.add("-Djava.io.tmpdir=" + temporary);
    command.add("-Dlogback.configurationFile=logback.xml"); // also among the classes of tests
    return command;
  }

  /** The checkout's launcher lacks the tests' classes, and an installed one its AOT cache. */
  private static boolean isBare(String main) {
    return !main.equals(MAIN);
  }

  /** Those that operators run a node with. */
  private static List<String> nodeOptions() {
    try (InputStream file = Mallard.class.getResourceAsStream("node.jvm")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    } catch (IOException broken) {
      throw new UncheckedIOException("the jar with node.jvm cannot be read", broken);
    }
  }
}
