package dev.mallard.cli.admin;

import dev.mallard.cli.common.CommandGroup;
import picocli.CommandLine.Command;

/** {@code mallard token}: manages the tokens that a bridge carries. */
@Command(
    name = "token",
    description =
        "Add tokens to a bridge, list them, set their rate limits and gas, and opt in to them.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      TokenAddCommand.class,
      TokenListCommand.class,
      TokenLimitCommand.class,
      TokenArrivalGasCommand.class,
      TokenSlotsCommand.class,
      TokenOptInCommand.class
    })
public final class TokenCommand extends CommandGroup {
  /**
   * The help footer of the commands that need the administrator, which explains which accounts must
   * run them.
   */
  static final String SIGNERS_HELP =
      "Before the hand-over, run it with each chain's administrator key. Afterwards each validator"
          + " runs it with its bridge key: the first proposes, the others approve, and after the"
          + " council's delay any account repeats it. Exits with 75 while another account must"
          + " act, and with 1 if this account can perform none of the steps.";
}
