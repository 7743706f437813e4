package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.localnet.Checkout;
import dev.mallard.testnet.localnet.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** The {@code mallard} command of release 1b2c32ae, from its committed jars. */
public final class ReleasedProgram {
  static final String VERSION = "0.1.0-SNAPSHOT";

  private ReleasedProgram() {}

  /** Runs a command, which must succeed. Nodes that it starts run the release too. */
  public static void run(String... arguments) throws IOException {
    CommandResult done = CommandResult.run(command(arguments));
    assertTrue(done.isDone(), done::output);
  }

  /** The command line that runs a command. */
  public static List<String> command(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dmallard.home=" + Checkout.home(),
                "-cp",
                classPath(),
                "dev.mallard.testnet.app.MallardTestnet"));
    command.addAll(List.of(arguments));
    return command;
  }

  private static String classPath() throws IOException {
    List<String> entries = new ArrayList<>();
    Path release = Checkout.find("testnet/src/test/fixtures/1b2c32ae").orElseThrow();
    try (Stream<Path> jars = Files.list(release)) {
      jars.forEach(jar -> entries.add(jar.toString()));
    }
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (isThirdParty(entry)) {
        entries.add(entry);
      }
    }
    return String.join(File.pathSeparator, entries);
  }

  private static boolean isThirdParty(String entry) throws IOException {
    if (!entry.endsWith(".jar")) {
      return false;
    }
    try (JarFile jar = new JarFile(entry)) {
      return jar.getEntry("dev/mallard/") == null;
    }
  }
}
