package dev.mallard.testnet.app;

import picocli.CommandLine;

/**
 * The entry point of {@code ./mallard} in a source checkout. It offers the commands that operators
 * get, plus commands for local networks, benchmarks and simulators.
 */
public final class MallardTestnet {
  private MallardTestnet() {}

  /** Parses the arguments, runs the chosen subcommand and exits with its code. */
  public static void main(String[] args) {
    System.exit(commandLineFor(args).execute(args));
  }

  /** Builds the command line with all subcommands. */
  static CommandLine commandLine() {
    return commandLineFor();
  }

  /**
   * Builds the command line with only the subcommand that the first argument names, which speeds up
   * startup. It has all subcommands if the first argument names none, or is {@code help} or {@code
   * completion}.
   */
  public static CommandLine commandLineFor(String... arguments) {
    return dev.mallard.cli.Mallard.commandLineFor(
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
