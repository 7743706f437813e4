package dev.mallard.app.cli;

import picocli.CommandLine;

/** A command that only has subcommands: without one it prints its help. */
public abstract class CommandGroup extends BaseCommand {

  /** For subcommands that follow its methods in the help; those of the annotation come first. */
  public CommandLine withSubcommands() {
    return new CommandLine(this);
  }

  @Override
  public final Integer call() {
    command().usage(out());
    return ExitCode.OK;
  }
}
