package dev.mallard.testnet.localnet.toolchain;

import dev.mallard.testnet.localnet.process.CommandResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that the tools for building Go programs with cgo are installed: a recent enough Go and a C
 * compiler.
 */
final class GoTools {
  private static final String GO_VERSION_MIN = "1.27";
  private static final Pattern VERSION = Pattern.compile("go(\\d+(?:\\.\\d+)+)");

  private GoTools() {}

  /**
   * Returns a description of each missing tool, with advice on how to install it.
   *
   * @param shell runs a command
   */
  static List<String> missing(Function<List<String>, CommandResult> shell) {
    List<String> missing = new ArrayList<>();
    CommandResult version = shell.apply(List.of("go", "version"));
    if (!version.isSuccess() || !isNewEnough(version.output())) {
      String found = version.isSuccess() ? " (found: " + version.output() + ")" : "";
      missing.add("Go " + GO_VERSION_MIN + " or newer on PATH: https://go.dev/dl" + found);
    }
    CommandResult chosen = shell.apply(List.of("go", "env", "CC"));
    String compiler = chosen.isSuccess() && !chosen.output().isEmpty() ? chosen.output() : "gcc";
    if (!shell.apply(List.of(compiler.split(" ", -1)[0], "--version")).isSuccess()) {
      missing.add("the C compiler " + compiler + ": your system's package gcc");
    }
    return missing;
  }

  private static boolean isNewEnough(String version) {
    Matcher found = VERSION.matcher(version);
    return found.find() && Arrays.compare(numbers(found.group(1)), numbers(GO_VERSION_MIN)) >= 0;
  }

  private static int[] numbers(String version) {
    return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }
}
