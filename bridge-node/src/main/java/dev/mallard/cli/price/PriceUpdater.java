package dev.mallard.cli.price;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceCall;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.flow.price.PriceChange;
import dev.mallard.operations.flow.price.StreamPrice;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Carries out {@code mallard price --set}. For each stream, it sets, proposes or approves the next
 * change of the message price, as far as the signing account's role allows, and reports who must
 * act next.
 */
final class PriceUpdater {
  private static final String LABEL = "price";

  private final TransactionOptions options;
  private final AccountKey key;
  private final boolean isDerived;
  private final boolean isUnattended;
  private final PrintWriter out;
  private final List<PriceJson.Call> calls = new ArrayList<>();
  private boolean hasEarlierStep;

  /**
   * A change of the message price that the Outbox allows now, with the administrator's contract
   * call that makes it. It may be one of several steps, because the Outbox limits how fast the
   * price changes.
   */
  private record DueStep(PriceChange change, PriceSchedule.Step step, PriceCall priceCall) {
    Change action() {
      return priceCall.change();
    }

    Deployment source() {
      return change.stream().source();
    }
  }

  /**
   * Creates an updater for one run of the command.
   *
   * @param isDerived whether the target prices are derived from the current gas prices
   * @param isUnattended whether waiting for the next step counts as a success
   */
  PriceUpdater(
      TransactionOptions options, AccountKey key, boolean isDerived, boolean isUnattended) {
    this.options = options;
    this.key = key;
    this.isDerived = isDerived;
    this.isUnattended = isUnattended;
    this.out = options.progressWriter();
  }

  /**
   * Returns the {@code setPrice} calls that {@link #execute} worked on, each with its resulting
   * state, for the JSON report.
   */
  List<PriceJson.Call> calls() {
    return List.copyOf(calls);
  }

  /**
   * Finishes the transactions of an interrupted run, and returns whether that run has sent a price
   * change for any of the streams.
   */
  boolean resume(List<StreamPrice> streams) throws IOException {
    for (StreamPrice stream : streams) {
      hasEarlierStep |=
          options.executor().history(stream.source().as(key).payer()).executed(LABEL).isPresent();
    }
    return hasEarlierStep;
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
        StreamPrice stream = change.stream();
        due.add(
            new DueStep(
                change,
                step.get(),
                stream
                    .source()
                    .as(key)
                    .outbox()
                    .changePrice(
                        stream.destination().file(), stream.terms(), step.get(), isDerived)));
      }
    }
    if (due.isEmpty() && hasEarlierStep) {
      out.println("An interrupted run has taken the step that was due.");
      return ExitCode.OK;
    }
    if (due.isEmpty()) {
      boolean isDone =
          changes.stream().allMatch(one -> one.stream().price().equals(one.schedule().wanted()));
      out.println(isDone ? "Nothing to change." : "Nothing was sent: no step is possible now.");
      return isDone || isUnattended ? ExitCode.OK : ExitCode.FAILED;
    }
    for (DueStep one : due) {
      refuseCompetingProposal(one);
    }
    Execution end = options.executor().execute(blocksOnIdleChains(due));
    if (!end.isDone()) {
      if (!(end instanceof Execution.Exported)) {
        out.println("After that block, the price can be changed.");
      }
      return ExitCode.of(end);
    }
    Map<RsmId, Plan> plans = new LinkedHashMap<>();
    boolean canParticipate = false;
    for (DueStep one : due) {
      plan(one).ifPresent(plan -> plans.put(one.source().id(), labelled(plan)));
      canParticipate |= plans.containsKey(one.source().id()) || one.action().hasRole();
    }
    end = options.executor().execute(List.copyOf(plans.values()));
    if (end instanceof Execution.Exported) {
      return ExitCode.of(end);
    }
    for (DueStep one : due) {
      report(one, !end.isDone() && plans.containsKey(one.source().id()));
    }
    if (!canParticipate) {
      out.println("This account is neither an administrator nor a validator on a council there.");
    }
    return canParticipate ? ExitCode.of(end) : ExitCode.FAILED;
  }

  /**
   * Throws if this run would propose a price computed from current gas prices while the council has
   * another open price proposal. Each validator would compute and propose a slightly different
   * price, so no proposal would gather enough approvals.
   */
  private static void refuseCompetingProposal(DueStep due) throws IOException {
    List<PriceCall.Proposal> open = due.priceCall().competing();
    if (!open.isEmpty()) {
      throw new IOException(
          ("proposal " + open.getFirst().id() + " on " + due.source().label() + " is open: ")
              + (open.getFirst().text() + ". To approve it, give its last two values with --from ")
              + (due.source().id()
                  + " --wei-per-gas N --message-gas N; other values make a new one"));
    }
  }

  /**
   * Returns transactions that force a new block on idle chains. A price change is simulated at the
   * newest block before it is sent, and fails if that block is older than the time from which the
   * Outbox allows the change. Skips a chain on which the account is neither the administrator nor a
   * validator on the council.
   */
  private static List<Plan> blocksOnIdleChains(List<DueStep> due) throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (DueStep one : due) {
      if (one.action().hasRole()) {
        plans.addAll(one.priceCall().preparation());
      }
    }
    return plans;
  }

  /**
   * Returns the transactions with which the account can make, propose or approve a price change at
   * the newest block, if there are any.
   */
  private Optional<Plan> plan(DueStep due) throws IOException {
    boolean hasAccount = due.source().family().accountOf(key).isPresent();
    if (!hasAccount
        || due.source().time().getEpochSecond() < due.step().notBefore().getEpochSecond()) {
      return Optional.empty();
    }
    return Optional.of(due.action().plan()).filter(plan -> !plan.descriptions().isEmpty());
  }

  private static Plan labelled(Plan plan) {
    return plan.with(plan.steps().stream().map(step -> step.labelled(LABEL)).toList());
  }

  private void report(DueStep due, boolean isOnlyPlanned) throws IOException {
    Change.Call call = due.action().call();
    Change.Status status = due.action().status();
    String chain = call.chain().label();
    String next = "";
    if (status.state() != Change.State.DONE) {
      next = status.next() + ". The options for this step: " + optionsFor(due, due.step().price());
      if (!isUnattended) {
        options.markUnfinished();
      }
    } else if (due.change().schedule().steps().size() > 1) {
      next =
          isUnattended
              ? "a later run takes step 2 once it is due"
              : "when step 2 is due, repeat this command with "
                  + optionsFor(due, due.change().schedule().wanted());
    }
    calls.add(
        new PriceJson.Call(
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
    return ("--set --from " + due.source().id())
        + (" --wei-per-gas " + price.weiPerGas())
        + (due.change().stream().rules().isMessageGasFixed()
            ? ""
            : " --message-gas " + price.messageGas());
  }
}
