package dev.mallard.app.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code mallard token}: the tokens that a bridge carries. */
@Command(
    name = "token",
    description = "Add tokens to a bridge, list them, and set their rate limits.",
    synopsisSubcommandLabel = "COMMAND")
public final class TokenCommand implements Runnable {
  /** The end of the help of the subcommands that change something. */
  static final String WHO =
      "Before the hand-over, run it with each chain's administrator key. Afterwards each validator"
          + " runs it with its bridge key: the first proposes, the others approve, and after the"
          + " council's delay any account repeats it. Exits with 1 if the account can take no part.";

  @Spec private CommandSpec spec = CommandSpec.create();

  private TokenCommand() {}

  /** With its subcommands. */
  public static CommandLine commandLine(Terminal terminal) {
    return new CommandLine(new TokenCommand())
        .addSubcommand(new TokenAddCommand(terminal))
        .addSubcommand(new TokenListCommand())
        .addSubcommand(new TokenLimitCommand(terminal));
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
