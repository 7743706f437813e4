package dev.mallard.cli.common;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The {@code mallard completion} command, which prints a shell completion script. */
@Command(
    name = "completion",
    description = "Print a script that completes commands and options in bash and zsh.",
    footer = {
      "",
      "Run this in the current shell, or add it to ~/.bashrc or ~/.zshrc:  source <(mallard"
          + " completion)"
    })
public final class CompletionCommand extends BaseCommand {

  @Override
  public Integer call() {
    CommandLine root = command().getCommandSpec().root().commandLine();
    out().print(AutoComplete.bash(root.getCommandName(), root));
    out().flush();
    return ExitCode.OK;
  }
}
