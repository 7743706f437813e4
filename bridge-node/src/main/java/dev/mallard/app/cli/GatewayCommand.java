package dev.mallard.app.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code mallard gateway}. */
@Command(name = "gateway", description = "Manage the ERC-7786 gateway.", mixinStandardHelpOptions = true)
public final class GatewayCommand {
  private GatewayCommand() {}

  /** With its subcommands. */
  public static CommandLine commandLine(Terminal terminal) {
    return new CommandLine(new GatewayCommand());
  }
}
