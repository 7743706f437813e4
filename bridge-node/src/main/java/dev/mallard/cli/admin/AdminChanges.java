package dev.mallard.cli.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.flow.register.LimitSetup;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Mixin;

/**
 * Carries out the administrator calls of {@code mallard token} and {@code role set}. The signing
 * account makes each call directly if it is the administrator, or proposes or approves it as a
 * validator on the chain's council. The command then reports who must act next.
 */
final class AdminChanges {
  @Mixin private JsonOption output = new JsonOption();
  @Mixin private TransactionOptions options = new TransactionOptions();

  /**
   * The {@code --json} report.
   *
   * @param isComplete whether all changes are done, not counting a token's initial rate limits
   * @param hasAllSteps whether all changes are done, including the initial rate limits
   */
  record Document(
      boolean isComplete,
      boolean hasAllSteps,
      List<Step> steps,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notes,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {}

  record Step(
      RsmId chain,
      String description,
      BridgeAddress to,
      String data,
      Change.State state,
      OptionalLong proposal,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String next) {}

  void println(String line) {
    options.progressWriter().println(line);
  }

  /**
   * Returns the callbacks through which the planning code prints progress and warnings, and raises
   * usage errors.
   */
  Feedback feedback() {
    return new Feedback(this::println, options::warn, output.feedback().usageErrors());
  }

  AccountKey openAccount() throws IOException {
    return options.openAccount();
  }

  /**
   * Makes, proposes or approves each change, as far as the signing account's role allows.
   *
   * @param done the message to print once all changes are done
   * @return the exit code
   */
  int execute(List<Change> changes, String done) throws IOException {
    return execute(changes, List.of(), done);
  }

  int execute(List<Change> changes, List<String> warnings, String done) throws IOException {
    return execute(changes, new LimitSetup(), warnings, done);
  }

  /**
   * Makes, proposes or approves the changes in {@code required} and then those in {@code limits},
   * as far as the signing account's role allows, and returns the exit code.
   */
  int execute(List<Change> required, LimitSetup limits, List<String> warnings, String done)
      throws IOException {
    PrintWriter out = options.progressWriter();
    warnings.forEach(warning -> out.println("Warning: " + warning + "."));
    limits.notes().forEach(out::println);
    List<Change> changes = new ArrayList<>(required);
    changes.addAll(limits.changes());
    List<Plan> plans = new ArrayList<>();
    boolean canParticipate = false;
    for (Change change : changes) {
      plans.add(change.plan());
      canParticipate |= !plans.getLast().descriptions().isEmpty() || change.hasRole();
    }
    Execution result = options.executor().execute(plans);
    if (result instanceof Execution.Exported) {
      return ExitCode.of(result);
    }
    List<Step> steps = new ArrayList<>();
    boolean isComplete = true;
    boolean hasRequired = true;
    for (int i = 0; i < changes.size(); i++) {
      Change.Call call = changes.get(i).call();
      Change.Status status = changes.get(i).status();
      steps.add(
          new Step(
              call.chain().id(),
              call.description(),
              call.target(),
              call.data(),
              status.state(),
              status.proposal(),
              status.next()));
      boolean isOnlyPlanned = !result.isDone() && !plans.get(i).descriptions().isEmpty();
      if (status.state() != Change.State.DONE) {
        isComplete = false;
        options.markUnfinished();
        hasRequired &= i >= required.size();
        if (!isOnlyPlanned) {
          out.println("Still to do on " + call.chain().label() + ": " + call.description());
          out.println("  Next: " + status.next() + ".");
        }
      }
    }
    if (isComplete) {
      out.println(done);
    } else if (hasRequired) {
      out.println(done + " Its rate limits are not all set yet.");
    } else if (!canParticipate) {
      out.println("This account is neither an administrator nor a validator on a council there.");
    }
    Document document = new Document(hasRequired, isComplete, steps, limits.notes(), warnings);
    boolean isOk = !(result instanceof Execution.Declined) && (hasRequired || canParticipate);
    return output.render(Report.of(List.of(), document, isOk));
  }
}
