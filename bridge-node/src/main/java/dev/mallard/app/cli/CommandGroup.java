package dev.mallard.app.cli;

import picocli.CommandLine;

/** A command that only groups subcommands. Without a subcommand it prints its help. */
public abstract class CommandGroup extends BaseCommand {

  /**
   * Returns this group's command line. Subclasses override it to add subcommands that the help
   * lists after the command methods; subcommands named in the annotation come first.
   */
  public CommandLine withSubcommands() {
    return new CommandLine(this);
  }

  @Override
  public final Integer call() {
    command().usage(out());
    return ExitCode.OK;
  }
}
