package dev.mallard.cli.governance;

import dev.mallard.cli.common.BaseCommand;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard resume}: lets a guardian end a pause. */
@Command(
    name = "resume",
    description = "As guardian, end a pause.",
    footer = {
      "",
      "It refuses while it finds a forgery that is not contained: the forgers' validator set",
      "is still trusted, or a forged payout or refund waits, even a void one. It also refuses if it",
      "cannot read the source, or has no watcher's data folder.",
      "Payouts that arrived during the pause still wait: pay them with `mallard release`."
    })
public final class ResumeCommand extends BaseCommand {

  @Mixin private PauseOptions switches = new PauseOptions();
  @Mixin private ResumeGuard guard = new ResumeGuard();

  @Override
  public Integer call() throws IOException {
    return switches.resume(guard);
  }
}
