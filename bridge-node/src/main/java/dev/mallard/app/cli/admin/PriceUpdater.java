package dev.mallard.app.cli.admin;

import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.app.cli.WritableChains;
import dev.mallard.evm.admin.AdminChange;
import dev.mallard.evm.admin.CouncilClient;
import dev.mallard.evm.admin.PriceChange;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.price.Price;
import dev.mallard.evm.price.PriceSchedule;
import dev.mallard.family.chain.Change;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Carries out {@code mallard price --set}. For each stream, it sets, proposes or approves the next
 * change of the message price, as far as the signing account's role allows, and reports who must
 * act next.
 */
final class PriceUpdater {
  private final TransactionOptions options;
  private final WritableChains ends;
  private final boolean isDerived;
  private final PrintWriter out;
  private final List<TokenChanges.Step> calls = new ArrayList<>();

  /**
   * A change of the message price that the Outbox allows now, with the administrator's contract
   * call that makes it. It may be one of several steps, because the Outbox limits how fast the
   * price changes.
   */
  private record DueStep(
      PriceChange change, PriceSchedule.Step step, WritableChain end, AdminChange call) {}

  /**
   * Creates an updater for one run of the command.
   *
   * @param isDerived whether the target prices are derived from the current gas prices
   */
  PriceUpdater(TransactionOptions options, WritableChains ends, boolean isDerived) {
    this.options = options;
    this.ends = ends;
    this.isDerived = isDerived;
    this.out = options.progressWriter();
  }

  /**
   * Returns the {@code setPrice} calls that {@link #execute} worked on, each with its resulting
   * state, for the JSON report.
   */
  List<TokenChanges.Step> calls() {
    return List.copyOf(calls);
  }

  /**
   * Shows the transactions for the price changes that are allowed now, sends them once confirmed,
   * and returns the exit code.
   */
  int execute(List<PriceChange> changes) throws IOException {
    List<DueStep> due = new ArrayList<>();
    for (PriceChange change : changes) {
      Optional<PriceSchedule.Step> step = change.dueStep();
      if (step.isPresent()) {
        WritableChain end = ends.open(change.stream().source().file());
        due.add(new DueStep(change, step.get(), end, change.call(end, step.get())));
      }
    }
    if (due.isEmpty()) {
      boolean isDone =
          changes.stream().allMatch(one -> one.stream().price().equals(one.schedule().wanted()));
      out.println(isDone ? "Nothing to change." : "Nothing was sent: no step is possible now.");
      return isDone ? ExitCode.OK : ExitCode.FAILED;
    }
    for (DueStep one : due) {
      refuseCompetingProposal(one);
    }
    TransactionOptions.Result end = options.execute(blocksOnIdleChains(due));
    if (!end.isDone()) {
      out.println("After that block, the price can be changed.");
      return end.exitCode();
    }
    List<TransactionPlan> plans = new ArrayList<>();
    boolean canParticipate = false;
    for (DueStep one : due) {
      plans.add(isSimulable(one) ? one.call().plan() : one.end().plan(List.of()));
      canParticipate |= !plans.getLast().steps().isEmpty() || one.call().hasRole();
    }
    end = options.execute(plans);
    for (int i = 0; i < due.size(); i++) {
      report(due.get(i), !end.isDone() && !plans.get(i).steps().isEmpty());
    }
    if (!canParticipate) {
      out.println("This account is neither an administrator nor a validator on a council there.");
    }
    return canParticipate ? end.exitCode() : ExitCode.FAILED;
  }

  /**
   * Throws if this run would propose a price computed from current gas prices while the council has
   * another open price proposal. Each validator would compute and propose a slightly different
   * price, so no proposal would gather enough approvals.
   */
  private void refuseCompetingProposal(DueStep due) throws IOException {
    if (!isDerived || !due.call().hasRole() || due.call().status().proposal().isPresent()) {
      return;
    }
    List<CouncilClient.Proposal> open = due.change().openProposals();
    if (!open.isEmpty()) {
      throw new IOException(
          ("proposal " + open.getFirst().id() + " on chain " + due.end().id() + " is open: ")
              + (open.getFirst().text() + ". To approve it, give its last two values with --from ")
              + (due.end().id() + " --wei-per-gas N --message-gas N; other values make a new one"));
    }
  }

  /**
   * Returns transactions that force a new block on idle chains. A price change is simulated at the
   * newest block before it is sent, and fails if that block is older than the time from which the
   * Outbox allows the change. Skips a chain on which the account is neither the administrator nor a
   * validator on the council.
   */
  private static List<TransactionPlan> blocksOnIdleChains(List<DueStep> due) throws IOException {
    List<TransactionPlan> plans = new ArrayList<>();
    for (DueStep one : due) {
      if (one.call().hasRole()) {
        plans.add(
            one.end()
                .plan(List.of(ChainTime.planBlockAt(one.end().wallet(), notBeforeSeconds(one)))));
      }
    }
    return plans;
  }

  private static boolean isSimulable(DueStep due) throws IOException {
    return ChainTime.newest(due.end().chain()).compareTo(notBeforeSeconds(due)) >= 0;
  }

  private static BigInteger notBeforeSeconds(DueStep due) {
    return BigInteger.valueOf(due.step().notBefore().getEpochSecond());
  }

  private void report(DueStep due, boolean isOnlyPlanned) throws IOException {
    AdminChange call = due.call();
    Change.Status status = call.status();
    String chain = ChainText.label(call.chain());
    String next = "";
    if (status.state() != Change.State.DONE) {
      next = status.next() + ". The options for this step: " + optionsFor(due, due.step().price());
    } else if (due.change().schedule().steps().size() > 1) {
      next =
          "when step 2 is due, repeat this command with "
              + optionsFor(due, due.change().schedule().wanted());
    }
    calls.add(
        new TokenChanges.Step(
            call.chain().id(),
            call.description(),
            call.chain().outbox(),
            call.data(),
            status.state(),
            status.proposal(),
            next));
    if (isOnlyPlanned) {
      return;
    }
    out.println(
        status.state() == Change.State.DONE
            ? "The price on " + chain + " is now " + due.step().price().text() + "."
            : "Still to do on " + chain + ": " + call.description());
    if (!next.isEmpty()) {
      out.println("  Next: " + next);
    }
  }

  private static String optionsFor(DueStep due, Price price) {
    return ("--set --from " + due.end().id())
        + (" --wei-per-gas " + price.weiPerGas() + " --message-gas " + price.messageGas());
  }
}
