package dev.mallard.cli.governance;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.governance.StreamOptions.Route;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.runbook.SideReader;
import dev.mallard.operations.evm.runbook.StepPlanner;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.operations.family.model.recover.RecoveryStep.Actor;
import dev.mallard.operations.flow.recover.RecoveryText;
import dev.mallard.operations.flow.recover.RouteAttention;
import dev.mallard.operations.flow.recover.Runbook;
import dev.mallard.operations.flow.recover.StepText;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One pass of {@code mallard recover run} over the streams. It takes the due steps of their
 * recoveries from a forgery, until none is left that its key can take. A failure of one step or
 * stream does not keep it from the others.
 */
final class RecoveryRound {
  static final String PROLONGING_KEY =
      ": it must have funds there, and be the administrator's or a council member's";

  /**
   * Bounds how often a stream is read again for further steps, because the forging validators can
   * keep adding payouts to cancel.
   */
  private static final int PASSES_MAX = 20;

  /** How many cancellations the user sees and confirms at a time. */
  private static final int CANCELLATIONS_PER_PLAN = 10;

  private final Chains chains;
  private final Executor executor;
  private final TransactionOptions options;
  private final Permissions permissions;
  private final List<StreamStatus> statuses = new ArrayList<>();

  private final List<RouteAttention> tokenRoutes = new ArrayList<>();

  /**
   * The steps that were already attempted. One that the chain still shows as open is not taken
   * again, because the RPC may lag.
   */
  private final Set<RecoveryStep> attempted = new HashSet<>();

  /** The kinds of steps that the user has declined, or that this key must leave to others. */
  private final Set<Kind> skipped = new HashSet<>();

  /**
   * The chains on which this account has a stuck transaction. Later ones would only queue behind
   * it, so their steps are skipped.
   */
  private final Set<RsmId> blocked = new HashSet<>();

  private final Set<String> notes = new LinkedHashSet<>();
  private boolean hasFailed;
  private boolean hasUnreadStream;
  private boolean hasUnfinishedPlan;

  /**
   * The key and the choices that the user has given for the recovery.
   *
   * @param nodes supply the bundles of the reverse stream
   * @param consents the irreversible steps that the user has confirmed, or will be asked to confirm
   */
  record Permissions(
      AccountKey key,
      List<NodeApi> nodes,
      EvidenceOptions evidence,
      SlashCheck slashCheck,
      boolean isProtectiveOnly,
      Set<Consent> consents) {}

  /** Fails if the signers of a stream's false certificates may be honest. */
  @FunctionalInterface
  interface SlashCheck {
    void check(Route route) throws IOException;
  }

  private record Kind(Action action, RsmId chain) {
    static Kind of(RecoveryStep step) {
      return new Kind(step.action(), step.chain());
    }
  }

  RecoveryRound(
      Chains chains, Executor executor, TransactionOptions options, Permissions permissions) {
    this.executor = executor;
    this.chains = chains;
    this.options = options;
    this.permissions = permissions;
  }

  /** Returns the status of each stream that could be read, after all steps were taken. */
  List<StreamStatus> statuses() {
    return statuses;
  }

  /**
   * Returns the token routes whose issuers must act. With {@code --wait}, they are read only once
   * all recoveries are finished.
   */
  List<RouteAttention> tokenRoutes() {
    return tokenRoutes;
  }

  /** Returns lines for the user that belong to no stream's steps. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  boolean isHealthy() {
    return !hasUnreadStream && statuses.stream().allMatch(StreamStatus::isHealthy);
  }

  /** Returns whether no stream needs a recovery, and none is paused. */
  boolean isFinished() {
    return isHealthy() && statuses.stream().noneMatch(StreamStatus::isPaused);
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** Returns whether a plan has failed while it ran, so that a transaction may be pending. */
  boolean hasUnfinishedPlan() {
    return hasUnfinishedPlan;
  }

  /**
   * Returns whether a step's transactions were exported to a file for signing, after which no
   * further step is taken.
   */
  boolean hasExported() {
    return executor.exportedFile().isPresent();
  }

  void run(List<Route> routes) {
    if (options.isExporting()) {
      routes.forEach(this::skipStepsOfAnyAccount);
    }
    for (Route route : routes) {
      finishEarlierRuns(route.destination());
      finishEarlierRuns(route.source());
      Optional<StreamStatus> status = read(route);
      for (int pass = 0; pass < PASSES_MAX && status.filter(this::takeSteps).isPresent(); pass++) {
        status = read(route);
      }
      if (hasExported()) {
        return;
      }
      status.ifPresent(statuses::add);
    }
    if (permissions.isProtectiveOnly()) {
      statuses.forEach(this::keepPaused);
    }
    // An attacker can make reading the token routes slow. With --wait that must not delay the next
    // prolongation of a pause, so they are read only at the end.
    if (!permissions.isProtectiveOnly() || isFinished()) {
      statuses.forEach(status -> tokenRoutes.addAll(status.tokenRoutes()));
    }
  }

  /**
   * With {@code --export}, warns of the recovery steps that need no role, and skips them. This runs
   * before any other step is taken, because the command ends as soon as it has exported a step.
   */
  private void skipStepsOfAnyAccount(Route route) {
    try {
      StreamStatus.read(chains, route, permissions.evidence()).stream()
          .flatMap(status -> status.steps().stream())
          .filter(step -> step.action().actor() == Actor.ANY_ACCOUNT && isWanted(step))
          .forEach(this::skipInExport);
    } catch (IOException | RuntimeException failure) {
      fail("the steps of " + route.name() + " could not be listed", failure);
    }
  }

  /**
   * Skips a step that any account can take, because a Safe should sign only the steps that need its
   * roles, and may not exist on the other chain.
   */
  private void skipInExport(RecoveryStep step) {
    skip(
        step,
        "any account can take it, so also run this with --key instead of --export and --account"
            + (step.action() == Action.DELIVER ? ", and with --node" : ""));
  }

  /**
   * Prolongs a pause even though the two chains show no forgery. Validators who have delivered
   * entries early can make the chains agree by sending those entries later. An unattended run
   * therefore keeps the pause, and leaves its end to the guardian.
   */
  private void keepPaused(StreamStatus status) {
    Route route = status.route();
    RecoveryFacts facts = status.facts();
    if (!status.isPaused() || !facts.acceptsDeliveries() || facts.history().isForged()) {
      return;
    }
    // If the opposite stream is forged, this pause may be holding back the refunds that its forgery
    // causes. That stream's recovery steps then decide when the pause may run out.
    boolean isOppositeForged =
        statuses.stream()
            .filter(one -> one.route().joinsSameChains(route))
            .anyMatch(one -> one.facts().history().isForged());
    notes.add(
        (route.name()
                + ": "
                + RecoveryText.UNEXPLAINED_PAUSE
                + ". This command prolongs the pause ")
            + (isOppositeForged
                ? "only while the opposite stream's forgers can cause refunds"
                : "until the guardian resumes"));
    if (!isOppositeForged) {
      takePrecautions(route.destination(), route.source().id());
    }
  }

  /**
   * Finishes the pending transactions of an interrupted run, by opening the account. This precedes
   * reading the chain, because those transactions change its state.
   */
  private void finishEarlierRuns(ChainFile file) {
    try {
      StepPlanner _ = planner(file);
    } catch (IOException | RuntimeException failure) {
      // Reading the chain or planning a step reports the failure, if it matters.
    }
  }

  private StepPlanner planner(ChainFile file) throws IOException {
    return new StepPlanner(EvmDeployment.in(chains, file).as(permissions.key()).chain());
  }

  private Optional<StreamStatus> read(Route route) {
    try {
      return StreamStatus.read(chains, route, permissions.evidence());
    } catch (IOException | RuntimeException failure) {
      hasUnreadStream = true;
      fail(route.name() + " could not be checked", failure);
    }
    takePrecautions(route.destination(), route.source().id());
    takePrecautions(route.source(), route.destination().id());
    return Optional.empty();
  }

  /**
   * Prolongs a chain's running pause of the payouts from a remote chain, if it has one. It reads
   * only that chain, and does not check for a forgery.
   */
  void takePrecautions(ChainFile file, RsmId remote) {
    try {
      for (int pass = 0; pass < PASSES_MAX && !hasExported(); pass++) {
        RecoverySide side = SideReader.read(EvmDeployment.in(chains, file).chain(), remote);
        List<RecoveryStep> steps = Runbook.precautions(side);
        noteMissingRole(steps, file);
        if (!take(steps, step -> planner(file).planCall(step))) {
          steps.forEach(
              step -> notes.add(RecoveryText.line(step, StepText.ofPrecaution(step, side), true)));
          return;
        }
      }
    } catch (IOException | RuntimeException failure) {
      fail("the pause on " + file.label() + " could not be checked", failure);
    }
  }

  private boolean takeSteps(StreamStatus status) {
    Route route = status.route();
    noteMissingRole(status.steps(), route.destination());
    noteMissingRole(status.steps(), route.source());
    return take(
        status.steps(),
        step -> {
          StepPlanner planner =
              planner(
                  step.chain().equals(route.source().id()) ? route.source() : route.destination());
          if (!canTake(step, planner)) {
            return Optional.empty();
          }
          if (step.action() == Action.SLASH) {
            permissions.slashCheck().check(route);
          }
          return planner.plan(step, status.reader(), permissions.nodes());
        });
  }

  /** Returns false only if the chain shows that the key cannot prolong its pauses. */
  boolean mayProlong(ChainFile file) {
    try {
      return planner(file).canProlong();
    } catch (IOException | RuntimeException unreadable) {
      return true;
    }
  }

  /**
   * Warns if an unattended run must prolong a pause with a key that cannot do so, so that the
   * operator does not rely on it.
   */
  private void noteMissingRole(List<RecoveryStep> steps, ChainFile file) {
    Kind prolongation = new Kind(Action.PROLONG, file.id());
    if (permissions.isProtectiveOnly()
        && steps.stream().map(Kind::of).anyMatch(prolongation::equals)
        && !mayProlong(file)) {
      notes.add("Warning: this key cannot prolong the pause on " + file.label() + PROLONGING_KEY);
    }
  }

  private boolean canTake(RecoveryStep step, StepPlanner planner) throws IOException {
    if (step.action().actor() != Actor.ANY_ACCOUNT) {
      return true;
    }
    if (options.isExporting()) {
      skipInExport(step);
    } else if (!planner.canPay()) {
      skip(step, "this account has no funds there");
    } else if (step.action() == Action.DELIVER && permissions.nodes().isEmpty()) {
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
        if (hasExported()) {
          return false;
        }
        if (hasSent && step.action() == Action.REANCHOR) {
          break; // The remaining steps were for the forgers' validator set.
        }
      }
    }
    return hasSent;
  }

  private boolean isWanted(RecoveryStep step) {
    return step.isOpen()
        && (step.action().isProtective() || !permissions.isProtectiveOnly())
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
          Consent.neededFor(step.action()).filter(one -> !permissions.consents().contains(one));
      if (missing.isEmpty()) {
        return plan;
      }
      hasFailed = true;
      skip(
          step,
          "it needs a person's confirmation. Leave out --yes, or add --confirm " + missing.get());
    } catch (IOException | RuntimeException failure) {
      fail(name(step) + " is not possible", failure);
    }
    return Optional.empty();
  }

  private boolean execute(RecoveryStep step, Plan plan) {
    try {
      Execution result = executor.execute(plan);
      if (result instanceof Execution.Declined) {
        hasFailed = true;
        skipped.add(Kind.of(step));
      }
      return result.isDone();
    } catch (IOException | RuntimeException failure) {
      fail(name(step) + " failed", failure);
      hasUnfinishedPlan = true;
      if (failure instanceof IOException checked && plan.blocksPayer(checked)) {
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

  /**
   * Prints a failure as a warning, and marks the run as failed. The cause may be an unchecked
   * exception, because decoders report a malformed response that way.
   */
  private void fail(String problem, Exception cause) {
    hasFailed = true;
    options.warn(problem + ": " + Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
  }

  private static String name(RecoveryStep step) {
    return "the step \"" + step.action().label() + "\" on " + chainLabel(step.chain());
  }
}
