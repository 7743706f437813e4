package dev.mallard.bridge.connect;

import dev.mallard.family.model.Plan;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Shows a connection's progress to the administrator, who approves each batch of transactions. */
public interface Dialog {
  /** The outcome of a batch of plans. */
  enum Result {
    DONE,
    ONLY_SHOWN,
    REFUSED;

    public boolean isDone() {
      return this == DONE;
    }
  }

  /** Shows a line of text. */
  void println(String line);

  /** Shows the plans' remaining steps, and runs them if they are approved. */
  Result execute(List<? extends Plan> plans) throws IOException;

  /** Returns a dialog that approves every plan, as a test network's set-up does. */
  static Dialog unattended(Consumer<String> lines) {
    return new Dialog() {
      @Override
      public void println(String line) {
        lines.accept(line);
      }

      @Override
      public Result execute(List<? extends Plan> plans) throws IOException {
        for (Plan plan : plans) {
          plan.remaining().run(lines);
        }
        return Result.DONE;
      }
    };
  }
}
