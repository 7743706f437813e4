package dev.mallard.operations.flow.connect;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.GatewayLinks;
import dev.mallard.operations.flow.connect.Dialog.Result;
import dev.mallard.operations.flow.register.TokenLink;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connects two chains of any families through the {@link Stages}, as far as the sides' accounts
 * may. All refusals that can be foreseen come before the first transaction. An instance serves one
 * run; a later run resumes from the chains' state.
 */
public final class Connection {
  /**
   * The most batches of transactions in a run: one for each stage, and two more for version 1
   * contracts, which open a stream only by registering a validator set.
   */
  private static final int ROUNDS_MAX = 5;

  private final Side first;
  private final Side second;
  private final ConnectionTerms terms;
  private final Dialog dialog;
  private final Pricing pricing;
  private final Finality finality;

  /**
   * What {@code connect --wait} has shown at its start; empty for an ordinary run. If present, the
   * run checks every step against it, returns instead of waiting, and finishes only when both
   * chains are complete. Administration then passes to the council only after all steps of both
   * administrators.
   */
  private final Optional<Review> review;

  private final List<Side> administered = new ArrayList<>();

  /** Prepares a run. The order of the chains matters for the price in the terms. */
  public Connection(Planner first, Planner second, ConnectionTerms terms, Dialog dialog) {
    this(new Side(first, second), terms, dialog, Optional.empty());
  }

  Connection(Side first, ConnectionTerms terms, Dialog dialog, Optional<Review> review) {
    this.first = first;
    this.second = first.opposite();
    this.terms = terms;
    this.dialog = dialog;
    this.review = review;
    this.pricing = new Pricing(first, second, terms);
    this.finality = new Finality(dialog);
  }

  /** Where a run stands. */
  sealed interface State {}

  /** The states in which a run has work to do, in their order. */
  private enum Phase implements State {
    DESCRIBE,
    BEGIN_EPOCHS,
    OPEN_EARLY,
    AWAIT_EPOCHS,
    TAKE_STAGES,
    AWAIT_OTHER_CHAIN,
    FINISH
  }

  /** A plan was declined, exported or only shown, before the chains were connected. */
  private record Stopped(Result result) implements State {}

  /** A final state. */
  sealed interface Outcome extends State {
    /** The run is over. */
    record Ended(Result result) implements Outcome {}

    /**
     * The run must wait, and another with the same {@link Review} must follow. {@code awaited}
     * completes the sentence "Waiting for".
     */
    record Waiting(String awaited) implements Outcome {}
  }

  /** Takes steps until the chains are connected, or the other chain's administrator must act. */
  public Result run() throws IOException {
    return switch (advance()) {
      case Outcome.Ended(Result result) -> result;
      case Outcome.Waiting _ -> throw new IllegalStateException("only a reviewed run waits");
    };
  }

  /** Checks the chains, and moves through the states up to a final one. */
  Outcome advance() throws IOException {
    List<Finding> findings = prepare();
    TokenLink tokens = prepareTokens();
    printWarnings(findings);

    State state = Phase.DESCRIBE;
    while (!(state instanceof Outcome outcome)) {
      state =
          switch (state) {
            case Phase.DESCRIBE -> describe();
            case Phase.BEGIN_EPOCHS -> beginEpochs();
            case Phase.OPEN_EARLY -> openEarly();
            case Phase.AWAIT_EPOCHS -> awaitEpochs();
            case Phase.TAKE_STAGES -> takeStages(tokens);
            case Phase.AWAIT_OTHER_CHAIN -> awaitOtherChain(tokens);
            case Phase.FINISH -> new Outcome.Ended(finish(tokens, findings));
            case Stopped(Result result) -> new Outcome.Ended(stop(result));
            case Outcome _ -> state;
          };
    }
    return outcome;
  }

  private State describe() throws IOException {
    if (review.isEmpty()) {
      describeChains();
      return Phase.BEGIN_EPOCHS;
    }
    if (review.get().isShown()) {
      review.get().verifyBoth(first);
    } else {
      describeChains();
      FirstEpochs.checkExcluded(chains(), terms.excluded());
      if (Awaited.epochs(first.chain(), second.chain()).isPresent()) {
        terms.admitted().requireUnambiguous(chains());
      }
      review.get().show(first, second, pricing);
    }
    requireUnexpired();
    return Phase.BEGIN_EPOCHS;
  }

  private State beginEpochs() throws IOException {
    List<Planner> planners = administered.stream().map(Side::planner).toList();
    Result end = FirstEpochs.begin(planners, chains(), terms, dialog, review);
    if (review.isEmpty() && end != Result.EXPORTED) {
      for (Side side : administered) {
        Review.requireExpected(side, terms);
      }
    }
    return afterEarlyPlan(end, Phase.OPEN_EARLY);
  }

  /**
   * Opens this chain's stream if the other chain has no epoch yet. The other administrator can then
   * register this chain without waiting for another run.
   */
  private State openEarly() throws IOException {
    Side side = administered.getFirst();
    if (side.remote().registry().epoch().signum() > 0) {
      return Phase.AWAIT_EPOCHS;
    }
    Plan opening = Stages.planOpening(side.planner(), side.remote(), pricing.on(side, price()));
    return afterEarlyPlan(dialog.execute(List.of(opening)), Phase.AWAIT_EPOCHS);
  }

  private State afterEarlyPlan(Result end, Phase next) {
    if (end == Result.ONLY_SHOWN) {
      dialog.println(
          "Later, once both chains have an epoch: connect them, and "
              + terms.limits().describe()
              + ".");
    }
    return end.isDone() ? next : new Stopped(end);
  }

  private State awaitEpochs() throws IOException {
    if (review.isPresent()) {
      return Awaited.epochs(first.chain(), second.chain())
          .<State>map(Outcome.Waiting::new)
          .orElse(Phase.TAKE_STAGES);
    }
    finality.awaitEpoch(first.chain());
    finality.awaitEpoch(second.chain());
    return Phase.TAKE_STAGES;
  }

  /**
   * Takes the {@link Stages} that are possible now. If the run has a {@link Review}, it does not
   * wait for finality here, because its caller does.
   */
  private State takeStages(TokenLink tokens) throws IOException {
    tokens.chooseLimits().forEach(dialog::println);
    MessagePrice price = price();
    Map<Side, Plan> later = new LinkedHashMap<>();
    for (Side side : administered) {

      later.put(side, Stages.planLast(side, pricing.on(side, price), tokens));
    }

    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<Plan> plans = new ArrayList<>();
      for (Side side : administered) {
        if (review.isEmpty()) {
          finality.awaitOpening(side.chain(), side.remote());
        }
        Stages.Next next =
            Stages.planNext(
                side, pricing.on(side, price), tokens, set -> reviewRegistration(side, set));
        if (next.isLast()) {
          later.remove(side);
        }
        if (next.isLast() || !next.plan().steps().isEmpty()) {
          plans.add(next.plan());
        }
      }

      Result end = dialog.execute(plans);
      if (end == Result.ONLY_SHOWN) {
        List<String> steps = new ArrayList<>();
        later.forEach((side, plan) ->
            plan.descriptions().forEach(step -> steps.add("on " + side.label() + ", " + step)));
        printLater("each chain has the other's validator set", steps);
      }
      if (!end.isDone()) {
        return new Stopped(end);
      }
      if (plans.stream().allMatch(plan -> plan.steps().isEmpty())) {
        break;
      }
    }
    return review.isPresent() ? Phase.AWAIT_OTHER_CHAIN : Phase.FINISH;
  }

  private State awaitOtherChain(TokenLink tokens) throws IOException {
    Side here = administered.getFirst();
    Deployment there = here.remote();
    if (!Stages.isConnected(here.chain(), there) || !SetVerdict.areBothValid(here.chain(), there)) {
      return new Outcome.Waiting("each chain to register the other's validators");
    }
    Result linked = linkGateways(here);
    if (!linked.isDone()) {
      return new Outcome.Ended(linked);
    }

    if (!Stages.isConnected(there, here.chain())) {
      return new Outcome.Waiting(Awaited.administrator(there, Awaited.LAST_STAGE));
    }
    if (!tokens.missingLimits().isEmpty()) {
      return awaitOptionalStep(there, Awaited.LAST_STAGE);
    }
    if (gateways(here).filter(GatewayLinks::awaitsOtherAdministrator).isPresent()) {
      return awaitOptionalStep(there, "link its gateway");
    }
    review.orElseThrow().verifyBoth(first);
    return Phase.FINISH;
  }

  /**
   * Returns a state that waits for an optional step of the other chain's administrator, such as
   * setting a rate limit. That administrator's run plans the step only if it has the same chain
   * files and options as this run, so the user is warned that the wait may never end.
   */
  private Outcome awaitOptionalStep(Deployment there, String step) {
    dialog.println(
        "If the next wait does not end, compare your chain files and --limit options with the other"
            + " administrator's. --dry-run without --wait lists what is missing.");
    return new Outcome.Waiting(Awaited.administrator(there, step));
  }

  private MessagePrice price() throws IOException {
    MessagePrice price = pricing.now();
    for (Side side : administered) {
      if (review.isPresent() && !side.hasPrice()) {
        review.get().verifyPrice(side, pricing.on(side, price));
      }
    }
    return price;
  }

  private void printLater(String condition, List<String> steps) {
    if (!steps.isEmpty()) {
      dialog.println("Later, once " + condition + ":");
      steps.forEach(step -> dialog.println("  - " + step));
    }
  }

  /**
   * After {@link #advance}, returns what the run waits for, or empty if it is time for the next
   * run.
   */
  Optional<String> awaited() throws IOException {
    return Awaited.next(administered.getFirst());
  }

  /**
   * Fails if an Inbox holds an expired validator set. Waiting would not help, because the
   * administrator must replace that set.
   */
  private void requireUnexpired() throws IOException {
    for (Side side : List.of(first, second)) {
      if (SetVerdict.read(side.remote(), side.chain()).state() == SetVerdict.State.EXPIRED) {
        throw new Refusal(
            (side.label() + " holds an expired validator set of " + side.remote().label())
                + ": its administrator must replace the set");
      }
    }
  }

  private void describeChains() throws IOException {
    for (Side side : List.of(first, second)) {
      side.chain().registry().describeStake(terms.excluded()).forEach(dialog::println);
    }
    for (Side side : administered) {
      pricing.describeUnchanged(side).ifPresent(dialog::println);
    }
  }

  /** Ends a run whose plan was not executed. */
  private Result stop(Result end) throws IOException {
    if (end == Result.ONLY_SHOWN) {
      escrowWarnings().values().forEach(dialog::println);
      gateways(first)
          .ifPresent(links ->
              links
                  .later()
                  .ifPresentOrElse(
                      steps -> printLater("the chains are connected", steps),
                      () -> dialog.println(links.state())));
      if (terms.isHandOverRequested()) {
        dialog.println("Last, --hand-over permanently gives up this key's administrator role.");
      }
    }
    return end;
  }

  /**
   * Checks the chains and the terms without a transaction, and returns the comparison of the
   * chains.
   */
  private List<Finding> prepare() throws IOException {
    first.chain().requireUsable(dialog::println);
    second.chain().requireUsable(dialog::println);
    List<Finding> findings = compare(first);
    findAdministered();
    Stages.requireConnectable(first.chain(), second.chain());
    checkHandOver();
    for (Side side : administered) {
      terms.requireSafeguards(side);
    }
    pricing.check().ifPresent(dialog::println);
    return findings;
  }

  private TokenLink prepareTokens() throws IOException {
    TokenLink tokens = new TokenLink(first.planner(), second.planner(), terms.limits());
    for (String warning : tokens.check(administered.stream().map(Side::id).toList())) {
      dialog.println("Warning: " + warning + ".");
    }
    return tokens;
  }

  private void findAdministered() throws IOException {
    for (Side side : List.of(first, second)) {
      if (side.planner().isAdmin()) {
        administered.add(side);
      }
    }
    if (administered.isEmpty()) {
      String alias =
          first.planner().account().equals(second.planner().account())
              ? ""
              : " (" + second.planner().account() + " on " + second.label() + ")";
      throw new Refusal(
          ("account " + first.planner().account() + alias)
              + " is the administrator of neither chain: give the key that deployed the contracts"
              + (first.hasCouncil() || second.hasCouncil()
                  ? ", or see `mallard council` if the validators are the administrator"
                  : ""));
    }
  }

  private void checkHandOver() throws IOException {
    if (!terms.isHandOverRequested()) {
      return;
    }
    if (withCouncil().isEmpty()) {
      throw new ConnectionTerms.Unsuitable(
          (administered.getFirst().label() + " has no council to hand over to,")
              + " and this key administers no chain that has one: omit --hand-over");
    }
    if (withCouncil().size() < administered.size()) {
      Side only = withCouncil().getFirst();
      dialog.println(
          ("Warning: --hand-over applies only to " + only.label())
              + (", because " + only.remote().label() + " has no council."));
    }
  }

  /**
   * Shows the remote validators that a chain is about to trust. If the run has a {@link Review}, it
   * instead checks that they are the ones that were shown.
   */
  private void reviewRegistration(Side side, StakeTable table) throws IOException {
    if (review.isPresent()) {
      review.get().verifyRegistration(table);
      return;
    }
    Candidates members = Candidates.of(table, terms.candidates(side.remote()).currency());
    dialog.println(
        side.chain().file().title()
            + " will trust these validators of "
            + side.remote().label()
            + ":");
    members.lines().forEach(line -> dialog.println("  " + line));
    terms.requireExpected(side.remote(), members);
  }

  /**
   * Verifies the connection, tells the two ERC-7786 gateway contracts each other's address and, if
   * requested, makes each chain's council of validators its administrator. That hand-over happens
   * only once this account's chains are fully connected, because the account then loses the right
   * to connect them.
   */
  private Result finish(TokenLink tokens, List<Finding> shown) throws IOException {
    boolean lacksSettings = printMissing(tokens.missingLimits(), "`mallard token add` for it");
    lacksSettings |= printMissing(tokens.missingArrivalGas(), "`mallard token arrival-gas`");
    Deployment here = administered.getFirst().chain();
    Deployment there = administered.getFirst().remote();
    List<Finding> findings = compare(administered.getFirst());
    boolean isConnectedThere = Stages.isConnected(there, here);
    boolean isDone =
        Stages.isConnected(here, there) && (isConnectedThere || administered.size() == 1);
    printWarnings(findings.stream().filter(finding -> !shown.contains(finding)).toList());
    if (!isDone && administered.size() == 2) {
      throw new Refusal(
          "the chains are not connected: resolve the warnings above, then repeat this command");
    }
    if (isDone) {
      // A missing or invalid gateway is reported, but does not fail the connection.
      Result linked = linkGateways(administered.getFirst());
      if (linked == Result.REFUSED || linked == Result.EXPORTED) {
        return linked;
      }
      if (linked.isDone()) {
        gateways(administered.getFirst()).map(GatewayLinks::state).ifPresent(dialog::println);
      }
    }
    boolean isHandingOver = isDone && terms.isHandOverRequested();
    // The warnings are read before the administrator's role is handed over. If a later request
    // failed, this key could not repeat the run, because it is then no longer the administrator.
    Map<Side, String> risks = escrowWarnings();
    Result end = isHandingOver ? handOver() : Result.DONE;
    if (end == Result.EXPORTED) {
      return end;
    }
    if (isHandingOver && end.isDone()) {
      withCouncil().forEach(risks::remove);
    }
    risks.values().forEach(dialog::println);
    if (!end.isDone()) {
      return end;
    }
    boolean areConnected =
        isDone
            && isConnectedThere
            && findings.stream().noneMatch(finding -> finding.severity() == Severity.INCOMPLETE);
    if (!isDone) {
      dialog.println(
          (here.file().title() + " waits for " + there.label())
              + ". Next: the administrator there runs this command, then you run it again.");
    } else if (areConnected) {
      dialog.println("The chains are connected. Next, at each validator: mallard run");
    } else {
      dialog.println(
          (here.file().title() + " has registered the other chain.")
              + " Next: the administrator there runs this command too.");
    }
    if (isDone) {
      printWatcherAdvice();
    }
    printRemainingPowers(isHandingOver);
    return areConnected && !lacksSettings ? Result.DONE : Result.UNFINISHED;
  }

  /** Names the command that makes each missing change, and returns whether there is any. */
  private boolean printMissing(List<Change> changes, String command) {
    for (Change change : changes) {
      dialog.println(
          "Still to do on " + change.call().chain().label() + ": " + change.call().description());
      dialog.println("  Next: its administrator or council runs " + command + ".");
    }
    return !changes.isEmpty();
  }

  private void printWatcherAdvice() {
    dialog.println(
        "Before users deposit, run `mallard watch` with the guardian's key. It pauses payouts if"
            + " validators forge a transfer; see docs/operate/WATCHER.md.");
  }

  private Result linkGateways(Side side) throws IOException {
    Optional<GatewayLinks> links = gateways(side);
    return links.isEmpty() ? Result.DONE : dialog.execute(links.get().plans());
  }

  private static Optional<GatewayLinks> gateways(Side side) throws IOException {
    return side.planner().linkGateways(side.other());
  }

  private Result handOver() throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (Side side : withCouncil()) {
      plans.add(side.planner().council().orElseThrow().handOver());
    }
    return dialog.execute(plans);
  }

  /**
   * Returns a warning for each chain that has a single account as its administrator, or none. If
   * the remote validator set expires and no administrator can replace it, the escrowed tokens stay
   * locked forever.
   */
  private Map<Side, String> escrowWarnings() throws IOException {
    Map<Side, String> warnings = new LinkedHashMap<>();
    for (Side side : List.of(first, second)) {
      side.chain()
          .administrator()
          .escrowRisk(side.id(), side.remote().id())
          .ifPresent(risk -> warnings.put(side, "Warning: " + risk + "."));
    }
    return warnings;
  }

  private void printRemainingPowers(boolean isHandedOver) {
    List<Side> councils = withCouncil();
    if (!isHandedOver && !councils.isEmpty()) {
      String chains = councils.size() == 1 ? councils.getFirst().label() : "both chains";
      dialog.println(
          "Your key still administers "
              + chains
              + " alone: once all chains are connected, run this again with --hand-over,"
              + " or name a Safe with `mallard role set admin`.");
    }
    for (Side side : administered) {
      if (!side.hasCouncil()) {
        dialog.println(
            (side.chain().file().title()
                    + " has no council, so your key remains its administrator.")
                + " Back it up, or hand the role over with `mallard role set admin`.");
      }
    }
  }

  /**
   * Prints the warnings among the results of comparing the two chains' contracts, except those
   * whose remedy is to run {@code mallard connect}.
   */
  private void printWarnings(List<Finding> findings) {
    for (Finding finding : findings) {
      if (finding.severity() == Severity.WARNING && !finding.is(Finding.Code.CONNECT_UNFINISHED)) {
        dialog.println("Warning: " + finding.summary() + ".");
      }
    }
  }

  /** Compares a side with the other chain, and fails on an error. */
  private List<Finding> compare(Side side) throws IOException {
    List<Finding> findings = Comparison.compare(side.chain(), side.remote());
    Comparison.requireNoError(findings);
    return findings;
  }

  private List<Side> withCouncil() {
    return administered.stream().filter(Side::hasCouncil).toList();
  }

  private List<Deployment> chains() {
    return List.of(first.chain(), second.chain());
  }
}
