package dev.mallard.testnet.localnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What it takes to build Go sources that use C. */
final class GoTools {
  private static final int MAJOR = 1;
  private static final int MINOR = 25;
  private static final int PATCH = 9;
  private static final Pattern VERSION = Pattern.compile("go(\\d+)\\.(\\d+)(?:\\.(\\d+))?");

  private GoTools() {}

  /**
   * Names what is not here, with a remedy each.
   *
   * @param shell runs a command
   */
  static List<String> missing(Function<List<String>, CommandResult> shell) {
    List<String> missing = new ArrayList<>();
    CommandResult version = shell.apply(List.of("go", "version"));
    if (!version.isDone() || !isNewEnough(version.output())) {
      missing.add(
          String.format(
              java.util.Locale.ROOT,
              "Go %d.%d.%d or newer on PATH: https://go.dev/dl, or your system's package golang%s",
              MAJOR,
              MINOR,
              PATCH,
              version.isDone() ? " (found: " + version.output() + ")" : ""));
    }
    CommandResult chosen = shell.apply(List.of("go", "env", "CC"));
    String compiler = chosen.isDone() && !chosen.output().isEmpty() ? chosen.output() : "gcc";
    if (!shell.apply(List.of(compiler.split(" ", -1)[0], "--version")).isDone()) {
      missing.add("the C compiler " + compiler + ": your system's package gcc");
    }
    return missing;
  }

  private static boolean isNewEnough(String version) {
    Optional<MatchResult> found = VERSION.matcher(version).results().findFirst();
    if (found.isEmpty()) {
      return false;
    }
    int major = Integer.parseInt(found.get().group(1));
    int minor = Integer.parseInt(found.get().group(2));
    int patch = found.get().group(3) == null ? 0 : Integer.parseInt(found.get().group(3));
    if (major != MAJOR) {
      return major > MAJOR;
    }
    return minor == MINOR ? patch >= PATCH : minor > MINOR;
  }
}
