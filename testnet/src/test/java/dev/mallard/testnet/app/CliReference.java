package dev.mallard.testnet.app;

import dev.mallard.cli.common.ExitCode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Renders docs/reference/CLI.md from the help of every visible command. */
final class CliReference {
  private static final int WIDTH = 110;

  /**
   * If at least this many commands give an option the same help text, the page describes it once,
   * as a common option.
   */
  private static final int COMMON_USES_MIN = 4;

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
            .append(
                exitCode(
                    ExitCode.SOFTWARE,
                    "An internal error, so there is no result. Or a checkout's `./mallard` could not build the program."))
            .append(
                exitCode(
                    ExitCode.UNFINISHED,
                    "Unfinished: an operator or another account must act, or a file of `--export` must execute. Repeat the command afterwards."))
            .append(exitCode(ExitCode.CONFIG, "Invalid configuration; a restart will not help."))
            .append("\n| Command | Purpose |\n|---|---|\n");
    CommandLine root = MallardTestnet.commandLine();
    Set<String> packaged = dev.mallard.cli.Mallard.commandLine().getSubcommands().keySet();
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
    List<OptionSpec> common = commonOptions(root);
    root.getCommandSpec().usageMessage().autoWidth(false).width(WIDTH);
    page.append(
        "\n## Common options\n\nA command takes the options in its usage line. Those that its section does not describe are here.\n");
    appendText(
        new Help(root.getCommandSpec(), Help.defaultColorScheme(Ansi.OFF))
            .optionListExcludingGroups(common),
        page);
    Set<String> described = common.stream().map(CliReference::helpOf).collect(Collectors.toSet());
    tree(root).forEach(command -> appendHelp(command, described, page));
    return page.toString();
  }

  private static String exitCode(int code, String meaning) {
    return ReferencePages.row(Integer.toString(code), meaning);
  }

  /** Returns the options that many commands share, each with its most frequent help text. */
  private static List<OptionSpec> commonOptions(CommandLine root) {
    Map<String, OptionSpec> common = new TreeMap<>();
    tree(root)
        .flatMap(CliReference::options)
        .collect(Collectors.groupingBy(CliReference::helpOf, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(uses -> uses.size() >= COMMON_USES_MIN)
        .sorted(Comparator.comparingInt(List::size))
        .forEach(uses -> common.put(uses.getFirst().longestName(), uses.getFirst()));
    return List.copyOf(common.values());
  }

  private static Stream<OptionSpec> options(CommandLine command) {
    return command.getCommandSpec().options().stream().filter(option -> !option.hidden());
  }

  private static String helpOf(OptionSpec option) {
    return option.longestName()
        + " "
        + option.paramLabel()
        + " "
        + String.join(" ", option.description());
  }

  private static void appendHelp(CommandLine command, Set<String> described, StringBuilder page) {
    CommandSpec spec = command.getCommandSpec();
    List<OptionSpec> own =
        spec.options().stream().filter(option -> !described.contains(helpOf(option))).toList();
    spec.usageMessage().autoWidth(false).width(WIDTH);
    command
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> help.optionListExcludingGroups(own));
    page.append("\n## ").append(spec.qualifiedName()).append('\n');
    appendText(command.getUsageMessage(Ansi.OFF), page);
  }

  private static void appendText(String text, StringBuilder page) {
    page.append("\n```text\n");
    text.lines().forEach(line -> page.append(line.stripTrailing()).append('\n'));
    page.append("```\n");
  }

  private static Stream<CommandLine> tree(CommandLine command) {
    return Stream.concat(Stream.of(command), children(command).flatMap(CliReference::tree));
  }

  private static Stream<CommandLine> children(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .filter(child -> !child.getCommandSpec().usageMessage().hidden());
  }
}
