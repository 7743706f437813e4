package dev.mallard.cli.governance;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.TransactionOptions;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard pause}: lets a guardian pause the bridge contracts. */
@Command(
    name = "pause",
    description = "As guardian, pause transfers and payouts, or messages, for up to 7 days.",
    footer = {
      "",
      "TokenBridge: transfers are refused, and arriving payouts wait for `mallard release`.",
      "Inbox: no message is delivered. Outbox: no message is accepted.",
      "On Algorand a pause stops all three.",
      "If one chain fails, the command continues with the others and exits with 1."
    })
public final class PauseCommand extends BaseCommand implements TransactionOptions.Urgent {

  @Mixin private PauseOptions switches = new PauseOptions();

  @Override
  public Integer call() throws IOException {
    return switches.pause();
  }
}
