package dev.mallard.app.cli;

import dev.mallard.certify.BridgeKey;
import dev.mallard.evm.admin.TokenChange;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.TransactionPlan;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Does an account's part of the changes to a token, and reports who must act next. */
final class TokenChanges {
  @Mixin private JsonOption output = new JsonOption();
  @Mixin private TransactionOptions options = new TransactionOptions();

  BridgeKey key(Terminal terminal) throws IOException {
    return options.open(terminal);
  }

  /**
   * @param done what is printed once all changes are made
   * @return the exit code
   */
  int carryOut(List<TokenChange> changes, String done, Terminal terminal, CommandLine command)
      throws IOException {
    PrintWriter out = output.isChosen() ? command.getErr() : command.getOut();
    List<TransactionPlan> works = new ArrayList<>();
    boolean takesPart = false;
    for (TokenChange change : changes) {
      works.add(change.work());
      takesPart |= !works.getLast().steps().isEmpty() || change.hasRole();
    }
    TransactionOptions.End end = options.carryOut(works, terminal, out);
    JsonArray steps = new JsonArray();
    boolean isComplete = true;
    for (int i = 0; i < changes.size(); i++) {
      TokenChange change = changes.get(i);
      TokenChange.Status status = change.status();
      steps.add(json(change, status));
      boolean isOnlyPlanned = end != TransactionOptions.End.DONE && !works.get(i).steps().isEmpty();
      if (status.state() != TokenChange.State.DONE) {
        isComplete = false;
        if (!isOnlyPlanned) {
          out.println("Still to do on " + ChainText.label(change.chain()) + ": " + change.what());
          out.println("  Next: " + status.next() + ".");
        }
      }
    }
    if (isComplete) {
      out.println(done);
    } else if (!takesPart) {
      out.println("This account is neither an administrator nor a validator on a council there.");
    }
    out.flush();
    output.print(new JsonObject().put("isComplete", isComplete).put("steps", steps));
    return end != TransactionOptions.End.REFUSED && (isComplete || takesPart)
        ? ExitCode.OK
        : ExitCode.FAILED;
  }

  private static JsonObject json(TokenChange change, TokenChange.Status status) {
    JsonObject json =
        new JsonObject()
            .put("chain", change.chain().id().value())
            .put("description", change.what())
            .put("to", change.chain().bridge().toHex())
            .put("data", change.data())
            .put("state", status.state().name().toLowerCase(Locale.ROOT));
    status.proposal().ifPresent(id -> json.put("proposal", id));
    return status.next().isEmpty() ? json : json.put("next", status.next());
  }
}
