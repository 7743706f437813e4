package dev.mallard.app.cli.admin;

import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.flow.connect.Dialog;
import java.io.IOException;
import java.util.List;

/** A dialog on the command's terminal, which follows {@code --yes} and {@code --dry-run}. */
record CommandDialog(TransactionOptions options) implements Dialog {
  @Override
  public void println(String line) {
    options.println(line);
  }

  @Override
  public Dialog.Result execute(List<? extends Plan> plans) throws IOException {
    try {
      return switch (options.execute(plans)) {
        case DONE -> Dialog.Result.DONE;
        case ONLY_SHOWN -> Dialog.Result.ONLY_SHOWN;
        case REFUSED -> Dialog.Result.REFUSED;
      };
    } catch (TransactionOptions.NoTerminalException permanent) {
      throw new Refusal(permanent);
    }
  }
}
