package dev.mallard.app.cli.governance;

import static dev.mallard.family.chain.ChainNames.chainLabel;

import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.app.cli.governance.StreamOptions.Route;
import dev.mallard.bridge.recover.RecoveryText;
import dev.mallard.bridge.recover.Runbook;
import dev.mallard.bridge.recover.StepText;
import dev.mallard.client.NodeApi;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.evm.runbook.SideReader;
import dev.mallard.evm.runbook.StepPlanner;
import dev.mallard.family.Chains;
import dev.mallard.family.model.IoFunction;
import dev.mallard.family.model.Plan;
import dev.mallard.family.model.recover.RecoverySide;
import dev.mallard.family.model.recover.RecoveryStep;
import dev.mallard.family.model.recover.RecoveryStep.Action;
import dev.mallard.family.model.recover.RecoveryStep.Actor;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Takes the due steps of recoveries with one key, until none is left for it. A failure of one step
 * or stream does not keep it from the others.
 */
final class RecoveryRound {
  /** Bounds the round, because forgers can keep adding payouts to cancel. */
  private static final int PASSES_MAX = 20;

  /** How many cancellations the user sees and confirms at a time. */
  private static final int CANCELLATIONS_PER_PLAN = 10;

  private final Chains chains;
  private final TransactionOptions options;
  private final Terms terms;
  private final List<StreamStatus> statuses = new ArrayList<>();

  /** A step that is unchanged after its attempt is not taken again, in case the RPC lags. */
  private final Set<RecoveryStep> attempted = new HashSet<>();

  /** The kinds of steps that the user has declined, or that this key must leave to others. */
  private final Set<Kind> skipped = new HashSet<>();

  /** The chains on which a pending transaction would delay any later one. */
  private final Set<RsmId> blocked = new HashSet<>();

  private boolean hasFailed;
  private boolean hasUnreadStream;
  private boolean hasUnfinishedPlan;

  /**
   * What the user has allowed.
   *
   * @param nodes supply the bundles of the reverse stream
   * @param consents the steps that the user has confirmed, or will be asked to confirm
   */
  record Terms(
      AccountKey key,
      List<NodeApi> nodes,
      EvidenceOptions evidence,
      boolean isProtectiveOnly,
      Set<Consent> consents) {}

  private record Kind(Action action, RsmId chain) {
    static Kind of(RecoveryStep step) {
      return new Kind(step.action(), step.chain());
    }
  }

  RecoveryRound(Chains chains, TransactionOptions options, Terms terms) {
    this.chains = chains;
    this.options = options;
    this.terms = terms;
  }

  /** Returns the streams that could be read, as they are after this round. */
  List<StreamStatus> statuses() {
    return statuses;
  }

  boolean isHealthy() {
    return !hasUnreadStream && statuses.stream().allMatch(StreamStatus::isHealthy);
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** Returns whether a plan has failed while it ran, so that a transaction may be pending. */
  boolean hasUnfinishedPlan() {
    return hasUnfinishedPlan;
  }

  void run(List<Route> routes) {
    for (Route route : routes) {
      finishEarlierRuns(route.destination());
      finishEarlierRuns(route.source());
      Optional<StreamStatus> status = read(route);
      for (int pass = 0; pass < PASSES_MAX && status.filter(this::takeSteps).isPresent(); pass++) {
        status = read(route);
      }
      status.ifPresent(statuses::add);
    }
  }

  /** Opening the account finishes an interrupted run's transactions, which change the facts. */
  private void finishEarlierRuns(ChainFile file) {
    try {
      StepPlanner _ = planner(file);
    } catch (IOException failure) {
      // Reading the chain or planning a step reports it, if it matters.
    }
  }

  private StepPlanner planner(ChainFile file) throws IOException {
    return new StepPlanner(EvmDeployment.in(chains, file).as(terms.key()).chain());
  }

  private Optional<StreamStatus> read(Route route) {
    try {
      return StreamStatus.read(chains, route, terms.evidence());
    } catch (IOException | RuntimeException failure) {
      // Decoders report a malformed response with unchecked exceptions.
      hasUnreadStream = true;
      fail(route.name() + " could not be checked", failure);
    }
    takePrecautions(route.destination(), route.source().id());
    takePrecautions(route.source(), route.destination().id());
    return Optional.empty();
  }

  private void takePrecautions(ChainFile file, RsmId remote) {
    try {
      for (int pass = 0; pass < PASSES_MAX; pass++) {
        RecoverySide side = SideReader.read(EvmDeployment.in(chains, file).chain(), remote);
        List<RecoveryStep> steps = Runbook.precautions(side);
        if (!take(steps, step -> planner(file).planCall(step))) {
          steps.forEach(
              step -> tell(RecoveryText.line(step, StepText.ofPrecaution(step, side), true)));
          return;
        }
      }
    } catch (IOException failure) {
      fail("the pause on " + file.label() + " could not be checked", failure);
    }
  }

  private boolean takeSteps(StreamStatus status) {
    Route route = status.route();
    return take(
        status.steps(),
        step -> {
          StepPlanner planner =
              planner(
                  step.chain().equals(route.source().id()) ? route.source() : route.destination());
          return canTake(step, planner)
              ? planner.plan(step, status.reader(), terms.nodes())
              : Optional.empty();
        });
  }

  private boolean canTake(RecoveryStep step, StepPlanner planner) throws IOException {
    if (step.action().actor() != Actor.ANY_ACCOUNT) {
      return true;
    }
    if (!planner.canPay()) {
      skip(step, "this account has no funds there");
    } else if (step.action() == Action.DELIVER && terms.nodes().isEmpty()) {
      skip(step, "name a node of " + chainLabel(step.remote()) + " with --node");
    }
    return !skipped.contains(Kind.of(step));
  }

  /** Takes the steps in order, and returns whether it has changed a chain. */
  private boolean take(List<RecoveryStep> steps, IoFunction<RecoveryStep, Optional<Plan>> planner) {
    boolean hasSent = false;
    List<Plan> batch = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      RecoveryStep step = steps.get(i);
      if (isWanted(step) && attempted.add(step)) {
        plan(step, planner).ifPresent(batch::add);
      }
      boolean hasMore =
          step.action() == Action.CANCEL
              && i + 1 < steps.size()
              && Kind.of(steps.get(i + 1)).equals(Kind.of(step));
      if (!batch.isEmpty() && (!hasMore || batch.size() == CANCELLATIONS_PER_PLAN)) {
        hasSent |= execute(step, batch.stream().reduce(Plan::and).orElseThrow());
        batch.clear();
      }
    }
    return hasSent;
  }

  private boolean isWanted(RecoveryStep step) {
    return step.isDue()
        && (step.action().isProtective() || !terms.isProtectiveOnly())
        // A Safe signs only for its roles, and may not exist on the other chain.
        && !(options.isExporting() && step.action().actor() == Actor.ANY_ACCOUNT)
        && !skipped.contains(Kind.of(step))
        && !blocked.contains(step.chain());
  }

  private Optional<Plan> plan(RecoveryStep step, IoFunction<RecoveryStep, Optional<Plan>> planner) {
    try {
      Optional<Plan> plan = planner.apply(step);
      if (plan.isEmpty() || plan.get().remaining().steps().isEmpty()) {
        return Optional.empty();
      }
      Optional<Consent> missing =
          Consent.neededFor(step.action()).filter(one -> !terms.consents().contains(one));
      if (missing.isEmpty()) {
        return plan;
      }
      hasFailed = true;
      skip(
          step,
          "it needs a person's confirmation. Leave out --yes, or add --confirm " + missing.get());
    } catch (IOException failure) {
      fail(name(step) + " is not possible", failure);
    }
    return Optional.empty();
  }

  private boolean execute(RecoveryStep step, Plan plan) {
    try {
      TransactionOptions.Result result = options.execute(plan);
      if (result == TransactionOptions.Result.REFUSED) {
        hasFailed = true;
        skipped.add(Kind.of(step));
      }
      return result.isDone();
    } catch (IOException failure) {
      hasUnfinishedPlan = true;
      fail(name(step) + " failed", failure);
      if (plan.blocksPayer(failure)) {
        blocked.add(step.chain());
      }
      if (failure instanceof TransactionOptions.NoTerminalException) {
        skipped.add(Kind.of(step));
        return false;
      }
      return true; // Some of its transactions may have executed.
    }
  }

  private void skip(RecoveryStep step, String reason) {
    skipped.add(Kind.of(step));
    options.warn(name(step) + " was left out: " + reason);
  }

  private void fail(String problem, Exception cause) {
    hasFailed = true;
    options.warn(problem + ": " + Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
  }

  private static String name(RecoveryStep step) {
    return "the step \"" + step.action().label() + "\" on " + chainLabel(step.chain());
  }

  private void tell(String line) {
    options.progressWriter().println(line);
  }
}
