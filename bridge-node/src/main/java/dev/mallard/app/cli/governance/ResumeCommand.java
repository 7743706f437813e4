package dev.mallard.app.cli.governance;

import dev.mallard.app.cli.BaseCommand;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard resume}: lets a guardian end a pause. */
@Command(
    name = "resume",
    description = "As guardian, end a pause.",
    footer = {
      "",
      "Payouts that arrived during the pause still wait: pay them with `mallard release`."
    })
public final class ResumeCommand extends BaseCommand {

  @Mixin private PauseOptions switches = new PauseOptions();

  @Override
  public Integer call() throws IOException {
    return switches.apply(/* pauses= */ false);
  }
}
