package dev.mallard.operations.flow.connect;

import dev.mallard.operations.family.model.Plan;
import java.io.IOException;
import java.util.List;

/** Shows a connection's progress to the administrator, who approves each batch of transactions. */
public interface Dialog {
  /** The outcome of a batch of plans, or of a whole run. */
  enum Result {
    DONE,
    /** The run has taken its own steps, and the other chain's administrator must still act. */
    UNFINISHED,
    ONLY_SHOWN,
    /** The next transactions wait in a file, so the run must end at once. */
    EXPORTED,
    REFUSED;

    public boolean isDone() {
      return this == DONE;
    }
  }

  /** Shows a line of text. */
  void println(String line);

  /** Shows the plans' remaining steps, and runs them if they are approved. */
  Result execute(List<? extends Plan> plans) throws IOException;
}
