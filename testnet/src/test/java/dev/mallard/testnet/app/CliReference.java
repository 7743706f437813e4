package dev.mallard.testnet.app;

import dev.mallard.app.cli.ExitCode;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/** Renders docs/reference/CLI.md from the help of every visible command. */
final class CliReference {
  private static final int WIDTH = 110;
  private static final int BUILD_FAILED = 70;
  private static final String INTRODUCTION =
      """
      # Command-line reference

      Generated from the commands' `--help` by `.ci/references`; do not edit. Commands marked "checkout" exist only in the
      repository's `./mallard`, not in the operator's package. [CONFIGURATION.md](CONFIGURATION.md) lists the node's settings.

      | Exit code | Meaning |
      |---|---|
      """;

  private CliReference() {}

  static String page() {
    StringBuilder page =
        new StringBuilder(INTRODUCTION)
            .append(exitCode(ExitCode.OK, "Success."))
            .append(exitCode(ExitCode.FAILED, "The command or one of its checks failed."))
            .append(exitCode(ExitCode.USAGE, "Invalid arguments."))
            .append(
                exitCode(
                    ExitCode.UNAVAILABLE,
                    "`audit` could not read a chain or its file, and has no verdict. From a checkout's `./mallard`, also a missing prerequisite."))
            .append(exitCode(BUILD_FAILED, "A checkout's `./mallard` could not build the program."))
            .append(
                exitCode(
                    ExitCode.EXPORTED,
                    "`--export` has written a file. Repeat the command once that is on chain."))
            .append(exitCode(ExitCode.CONFIG, "Invalid configuration; a restart will not help."))
            .append("\n| Command | Purpose |\n|---|---|\n");
    CommandLine root = MallardTestnet.commandLine();
    Set<String> packaged = dev.mallard.app.Mallard.commandLine().getSubcommands().keySet();
    for (CommandLine command : children(root).toList()) {
      String name = command.getCommandName();
      var usage = command.getCommandSpec().usageMessage();
      page.append(
          ReferencePages.row(
              "["
                  + name
                  + "](#mallard-"
                  + name
                  + ")"
                  + (packaged.contains(name) ? "" : " (checkout)"),
              Stream.concat(Arrays.stream(usage.header()), Arrays.stream(usage.description()))
                  .findFirst()
                  .orElse("")));
    }
    appendHelp(root, page);
    return page.toString();
  }

  private static String exitCode(int code, String meaning) {
    return ReferencePages.row(Integer.toString(code), meaning);
  }

  private static void appendHelp(CommandLine command, StringBuilder page) {
    CommandSpec spec = command.getCommandSpec();
    spec.usageMessage().autoWidth(false).width(WIDTH);
    page.append("\n## ").append(spec.qualifiedName()).append("\n\n```text\n");
    command
        .getUsageMessage(Ansi.OFF)
        .lines()
        .forEach(line -> page.append(line.stripTrailing()).append('\n'));
    page.append("```\n");
    children(command).forEach(child -> appendHelp(child, page));
  }

  private static Stream<CommandLine> children(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .filter(child -> !child.getCommandSpec().usageMessage().hidden());
  }
}
