package dev.mallard.app.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard resume}. */
@Command(
    name = "resume",
    description = "As guardian, end a pause.",
    footer = {
      "",
      "Payouts that arrived during the pause still wait: pay them with `mallard release`."
    })
public final class ResumeCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private PauseOptions switches = new PauseOptions();

  /**
   * @param terminal who is asked
   */
  public ResumeCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    return switches.turn(/* pauses= */ false, terminal);
  }
}
