package dev.mallard.testnet.app;

import picocli.CommandLine;

/** The {@code mallard} command of the repository: the operators' one, and local networks. */
public final class MallardTestnet {
  private MallardTestnet() {}

  /** Parses the arguments, runs the chosen subcommand and exits with its code. */
  public static void main(String[] args) {
    System.exit(commandLineFor(args).execute(args));
  }

  /** The command with all its subcommands. */
  static CommandLine commandLine() {
    return commandLineFor();
  }

  /** The command with the subcommand that these arguments need. */
  static CommandLine commandLineFor(String... arguments) {
    return dev.mallard.app.Mallard.commandLineFor(
        arguments,
        new DemoCommand(),
        new TestnetCommand(),
        new GasCommand(),
        new BenchCommand(),
        new SimCommand(),
        new CampaignCommand(),
        new WarmUpCommand());
  }
}
