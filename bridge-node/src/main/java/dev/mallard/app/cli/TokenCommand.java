package dev.mallard.app.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code mallard token}. */
@Command(name = "token", description = "Add, list and limit tokens.", mixinStandardHelpOptions = true)
public final class TokenCommand {
  private TokenCommand() {}

  /** With its subcommands. */
  public static CommandLine commandLine(Terminal terminal) {
    return new CommandLine(new TokenCommand());
  }
}
