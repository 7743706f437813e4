package dev.mallard.cli.common;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard help} command. Unlike picocli's built-in help command, it supports subcommands
 * of any depth.
 */
@Command(
    name = "help",
    description = "Show the help of a command, as in: mallard help validator join")
public final class HelpCommand extends BaseCommand {

  @Parameters(paramLabel = "COMMAND", description = "A command and its subcommands.")
  private List<String> names = List.of();

  @Override
  public Integer call() {
    CommandLine root = command().getCommandSpec().root().commandLine();
    CommandLine command = root;
    for (String name : names) {
      CommandLine next = command.getSubcommands().get(name);
      if (next == null) {
        throw new ParameterException(
            command, command.getCommandSpec().qualifiedName() + " has no command '" + name + "'");
      }
      command = next;
    }
    command.usage(root.getOut());
    return ExitCode.OK;
  }
}
