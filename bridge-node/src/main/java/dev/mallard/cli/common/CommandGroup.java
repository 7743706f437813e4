package dev.mallard.cli.common;

import picocli.CommandLine;

/** A command that only groups subcommands. Without a subcommand it prints its help. */
public abstract class CommandGroup extends BaseCommand {

  /**
   * Returns the picocli command line of this command and its subcommands. A subclass overrides it
   * to add a subcommand that the help should list last: picocli lists those named in the
   * {@code @Command} annotation first, then the {@code @Command} methods.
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
