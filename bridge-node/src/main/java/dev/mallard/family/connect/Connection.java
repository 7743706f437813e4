package dev.mallard.family.connect;

import dev.mallard.family.Deployment;
import dev.mallard.family.chain.Change;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.connect.Dialog.Result;
import dev.mallard.family.register.LimitChoices;
import dev.mallard.family.register.TokenLink;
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

  private final ConnectionSide first;
  private final ConnectionSide second;
  private final ConnectionTerms terms;
  private final Dialog dialog;
  private final Pricing pricing;
  private final Finality finality;
  private final List<ConnectionSide> administered = new ArrayList<>();

  /** Prepares a run. The order of the sides matters for the price in the terms. */
  public Connection(
      ConnectionSide first, ConnectionSide second, ConnectionTerms terms, Dialog dialog) {
    this.first = first;
    this.second = second;
    this.terms = terms;
    this.dialog = dialog;
    this.pricing = new Pricing(first, second, terms);
    this.finality = new Finality(dialog);
  }

  /** How an {@link #attempt} ended. */
  sealed interface Outcome {
    /** The run is over. */
    record Ended(Result result) implements Outcome {}

    /** Another attempt must follow. The phrase is as in {@link Awaited}. */
    record Waiting(String awaited) implements Outcome {}
  }

  /** Takes steps until the chains are connected, or the other chain's administrator must act. */
  public Result run() throws IOException {
    List<Finding> findings = prepare();
    TokenLink tokens = prepareTokens();
    describeChains();
    Result end = FirstEpochs.begin(administered, terms, dialog);
    end = openEarly(end, Optional.empty());
    if (end.isDone()) {
      finality.awaitEpoch(first.view());
      finality.awaitEpoch(second.view());
      end = advance(tokens, Optional.empty());
    }
    return end.isDone() ? finish(tokens) : stop(end, findings);
  }

  /**
   * Like {@link #run}, but holds every step to the review, returns instead of waiting, and finishes
   * only when both chains are complete. A hand-over therefore comes after all steps of both
   * administrators.
   */
  Outcome attempt(Review review) throws IOException {
    List<Finding> findings = prepare();
    TokenLink tokens = prepareTokens();
    if (review.isShown()) {
      verifyValidators(review);
    } else {
      describeChains();
      FirstEpochs.checkKeys(List.of(first, second), terms, dialog);
      review.show(first, second, pricing);
    }
    requireUnexpired();
    Result end = FirstEpochs.beginReviewed(administered, terms, dialog, review);
    end = openEarly(end, Optional.of(review));
    if (end.isDone()) {
      Optional<String> epochs = Awaited.epochs(first.view(), second.view());
      if (epochs.isPresent()) {
        return new Outcome.Waiting(epochs.get());
      }
      end = advance(tokens, Optional.of(review));
    }
    return end.isDone() ? finishTogether(tokens, review) : new Outcome.Ended(stop(end, findings));
  }

  /** After an attempt, returns what it waits for, or empty if it is time for the next attempt. */
  Optional<String> awaited() throws IOException {
    return Awaited.next(administered.getFirst(), otherThan(administered.getFirst()));
  }

  void verifyValidators(Review review) throws IOException {
    review.verify(first);
    review.verify(second);
  }

  /** Fails if an Inbox holds an expired set, which no amount of waiting resolves. */
  private void requireUnexpired() throws IOException {
    for (ConnectionSide side : List.of(first, second)) {
      if (SetVerdict.read(remoteOf(side), side.view()).state() == SetVerdict.State.EXPIRED) {
        throw new Refusal(
            ("chain "
                    + side.id()
                    + " holds an expired validator set of chain "
                    + remoteOf(side).id())
                + ": its administrator must replace the set");
      }
    }
  }

  private Outcome finishTogether(TokenLink tokens, Review review) throws IOException {
    ConnectionSide here = administered.getFirst();
    Deployment there = remoteOf(here);
    if (!Stages.isConnected(here.view(), there) || !SetVerdict.areBothValid(here.view(), there)) {
      return new Outcome.Waiting("each chain to register the other's validators");
    }
    Optional<Gateways> gateways = here.gatewaysWith(otherThan(here), dialog);
    Result linked = gateways.isEmpty() ? Result.DONE : gateways.get().link();
    if (!linked.isDone()) {
      return new Outcome.Ended(linked);
    }
    if (!Stages.isConnected(there, here.view())) {
      return new Outcome.Waiting(Awaited.administrator(there, Awaited.LAST_STAGE));
    }
    if (!tokens.missingLimits().isEmpty()) {
      return awaitOptionalStep(there, Awaited.LAST_STAGE);
    }
    if (gateways.isPresent() && gateways.get().awaitsOtherAdministrator()) {
      return awaitOptionalStep(there, "link its gateway");
    }
    verifyValidators(review);
    return new Outcome.Ended(finish(tokens));
  }

  /** Waits for a step that the other administrator plans only with the same files and options. */
  private Outcome awaitOptionalStep(Deployment there, String step) {
    dialog.println(
        "If the next wait does not end, compare your chain files and --limit options with the other"
            + " administrator's. --dry-run without --wait lists what is missing.");
    return new Outcome.Waiting(Awaited.administrator(there, step));
  }

  private void describeChains() throws IOException {
    for (ConnectionSide side : List.of(first, second)) {
      side.describeStake(terms.excluded()).forEach(dialog::println);
    }
    for (ConnectionSide side : administered) {
      pricing.describeUnchanged(side).ifPresent(dialog::println);
    }
  }

  /**
   * Opens this chain's stream if the other chain has no epoch yet. The other administrator can then
   * register this chain without waiting for another run.
   *
   * @param firstEpochs the result of beginning the first epochs
   */
  private Result openEarly(Result firstEpochs, Optional<Review> review) throws IOException {
    ConnectionSide side = administered.getFirst();
    Result end =
        firstEpochs.isDone() && remoteOf(side).registry().epoch().signum() == 0
            ? dialog.execute(List.of(planOpening(side, price(review))))
            : firstEpochs;
    if (end == Result.ONLY_SHOWN) {
      dialog.println(
          "Later, once both chains have an epoch: connect them, and " + limits().describe() + ".");
    }
    return end;
  }

  private MessagePrice price(Optional<Review> review) throws IOException {
    MessagePrice price = pricing.now();
    for (ConnectionSide side : administered) {
      if (review.isPresent() && !side.view().outbox().priceState(remoteOf(side).id()).isSet()) {
        review.get().verifyPrice(side, remoteOf(side), pricing.on(side, price));
      }
    }
    return price;
  }

  /** Ends a run whose plan was declined or only shown. */
  private Result stop(Result end, List<Finding> findings) throws IOException {
    if (end == Result.ONLY_SHOWN) {
      printWarnings(findings);
      escrowWarnings().values().forEach(dialog::println);
      Optional<Gateways> gateways = first.gatewaysWith(second, dialog);
      if (gateways.isPresent()) {
        gateways.get().preview();
      }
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
    first.preflight(dialog::println);
    second.preflight(dialog::println);
    List<Finding> findings = compare(first);
    findAdministered();
    Stages.requireConnectable(first.view(), second.view());
    checkHandOver();
    pricing.check().ifPresent(dialog::println);
    return findings;
  }

  private TokenLink prepareTokens() throws IOException {
    TokenLink tokens = new TokenLink(first.tokens(), second.tokens(), limits());
    for (String warning : tokens.check(administered.stream().map(ConnectionSide::id).toList())) {
      dialog.println("Warning: " + warning + ".");
    }
    return tokens;
  }

  private void findAdministered() throws IOException {
    for (ConnectionSide side : List.of(first, second)) {
      if (side.isAdmin()) {
        administered.add(side);
      }
    }
    if (administered.isEmpty()) {
      String alias =
          first.account().equals(second.account())
              ? ""
              : " (" + second.account() + " on chain " + second.id() + ")";
      throw new Refusal(
          ("account " + first.account() + alias)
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
          ("chain " + administered.getFirst().id() + " has no council to hand over to,")
              + " and this key administers no chain that has one: omit --hand-over");
    }
    if (withCouncil().size() < administered.size()) {
      ConnectionSide only = withCouncil().getFirst();
      dialog.println(
          ("Warning: --hand-over applies only to chain " + only.id())
              + (", because chain " + remoteOf(only).id() + " has no council."));
    }
  }

  /** Takes the stages that are possible. With a review, the caller waits for finality. */
  private Result advance(TokenLink tokens, Optional<Review> review) throws IOException {
    tokens.chooseLimits().forEach(dialog::println);
    MessagePrice price = price(review);
    List<String> last = new ArrayList<>();
    for (ConnectionSide side : administered) {
      if (review.isPresent()) {
        review.get().verifyLimits(side.id(), tokens.limits());
      }
      for (String step : planLastStage(side, price, tokens).descriptions()) {
        last.add("  - on chain " + side.id() + ", " + step);
      }
    }
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<Plan> plans = new ArrayList<>();
      for (ConnectionSide side : administered) {
        if (review.isEmpty()) {
          finality.awaitOpening(side.view(), remoteOf(side));
        }
        planNextStage(side, price, tokens, review).ifPresent(plans::add);
      }
      List<String> steps = plans.stream().flatMap(plan -> plan.descriptions().stream()).toList();
      Result end = dialog.execute(plans);
      if (end == Result.ONLY_SHOWN) {
        last.removeIf(line -> steps.stream().anyMatch(line::endsWith));
        if (!last.isEmpty()) {
          dialog.println("Later, once each chain has the other's validator set:");
          last.forEach(dialog::println);
        }
      }
      if (!end.isDone() || steps.isEmpty()) {
        return end;
      }
    }
    return Result.DONE;
  }

  private Optional<Plan> planNextStage(
      ConnectionSide side, MessagePrice price, TokenLink tokens, Optional<Review> review)
      throws IOException {
    Deployment remote = remoteOf(side);
    return Stages.planNext(
        side.view(),
        remote,
        planOpening(side, price),
        set -> {
          if (review.isPresent()) {
            review.get().verifyRegistration(set.validators().table());
          } else {
            showRegistration(side, set.validators().table());
          }
          return side.planRegistration(remote, set);
        },
        () -> planLastStage(side, price, tokens));
  }

  /** Shows the remote validators that a side is about to trust. */
  private void showRegistration(ConnectionSide side, StakeTable table) throws IOException {
    Candidates members = Candidates.of(table, otherThan(side).candidates(terms).currency());
    dialog.println(
        "Chain " + side.id() + " will trust these validators of " + otherThan(side).label() + ":");
    members.lines().forEach(line -> dialog.println("  " + line));
    for (Candidates.Candidate member : members.all()) {
      if (terms.excluded().contains(member.key())) {
        dialog.println(
            "Warning: --leave-out does not remove " + member.key().toHex() + " from this set.");
      }
    }
  }

  /** Compares the chains again first, because the other administrator may have acted meanwhile. */
  private Plan planOpening(ConnectionSide side, MessagePrice price) throws IOException {
    List<Finding> _ = compare(side);
    return side.planOpening(remoteOf(side), pricing.on(side, price)).remaining();
  }

  private Plan planLastStage(ConnectionSide side, MessagePrice price, TokenLink tokens)
      throws IOException {
    List<Plan> plans = new ArrayList<>();
    plans.add(side.planPrice(remoteOf(side), pricing.on(side, price)));
    plans.addAll(tokens.planBinding(side.id()));
    return plans.stream().reduce(Plan::and).orElseThrow().remaining();
  }

  /**
   * Verifies the connection, links the gateways and, if requested, hands administration over to the
   * councils. The hand-over happens only once this account's chains are fully connected, because
   * the account then loses the right to connect them.
   */
  private Result finish(TokenLink tokens) throws IOException {
    for (Change limit : tokens.missingLimits()) {
      dialog.println(
          "Still to do on " + limit.call().chain().label() + ": " + limit.call().description());
      dialog.println("  Next: its administrator or council runs `mallard token add` for it.");
    }
    Deployment here = administered.getFirst().view();
    Deployment there = remoteOf(administered.getFirst());
    List<Finding> findings = compare(administered.getFirst());
    boolean isConnectedThere = Stages.isConnected(there, here);
    boolean isDone =
        Stages.isConnected(here, there) && (isConnectedThere || administered.size() == 1);
    printWarnings(findings);
    if (!isDone && administered.size() == 2) {
      throw new Refusal(
          "the chains are not connected: resolve the warnings above, then repeat this command");
    }
    if (isDone && !linkGateways(administered.getFirst())) {
      return Result.REFUSED;
    }
    boolean isHandingOver = isDone && terms.isHandOverRequested();
    // No request may follow the hand-over: if it failed, this key could not repeat the run.
    Map<ConnectionSide, String> risks = escrowWarnings();
    Result end = isHandingOver ? handOver() : Result.DONE;
    if (isHandingOver && end.isDone()) {
      withCouncil().forEach(risks::remove);
    }
    risks.values().forEach(dialog::println);
    if (!end.isDone()) {
      return end;
    }
    if (!isDone) {
      dialog.println(
          ("Chain " + here.id() + " waits for chain " + there.id())
              + ". Next: the administrator there runs this command, then you run it again.");
    } else if (isConnectedThere
        && findings.stream().noneMatch(finding -> finding.severity() == Severity.INCOMPLETE)) {
      dialog.println("The chains are connected. Next, at each validator: mallard run");
    } else {
      dialog.println(
          ("Chain " + here.id() + " has registered the other chain.")
              + " Next: the administrator there runs this command too.");
    }
    printRemainingPowers(isHandingOver);
    return end;
  }

  private boolean linkGateways(ConnectionSide side) throws IOException {
    Optional<Gateways> gateways = side.gatewaysWith(otherThan(side), dialog);
    return gateways.isEmpty() || gateways.get().afterConnect();
  }

  private Result handOver() throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (ConnectionSide side : withCouncil()) {
      plans.add(side.planHandOver());
    }
    return dialog.execute(plans);
  }

  /** Returns a warning for each chain whose escrow depends on one key. */
  private Map<ConnectionSide, String> escrowWarnings() throws IOException {
    Map<ConnectionSide, String> warnings = new LinkedHashMap<>();
    for (ConnectionSide side : List.of(first, second)) {
      side.view()
          .administrator()
          .escrowRisk(side.id(), remoteOf(side).id())
          .ifPresent(risk -> warnings.put(side, "Warning: " + risk + "."));
    }
    return warnings;
  }

  private void printRemainingPowers(boolean isHandedOver) {
    List<ConnectionSide> councils = withCouncil();
    if (!isHandedOver && !councils.isEmpty()) {
      String chains = councils.size() == 1 ? "chain " + councils.getFirst().id() : "both chains";
      dialog.println(
          "Your key still administers "
              + chains
              + " alone: once all chains are connected, run this again with --hand-over.");
    }
    for (ConnectionSide side : administered) {
      if (!side.hasCouncil()) {
        dialog.println(
            ("Chain " + side.id() + " has no council, so your key remains its administrator.")
                + " Back it up, and keep it safe.");
      }
    }
  }

  /**
   * Prints the warnings among the results of comparing the two chains' contracts, except those
   * whose remedy is to run {@code mallard connect}.
   */
  private void printWarnings(List<Finding> findings) {
    for (Finding finding : findings) {
      if (finding.severity() == Severity.WARNING
          && finding.code() != Finding.Code.CONNECT_UNFINISHED) {
        dialog.println("Warning: " + finding.part() + ": " + finding.detail() + ".");
      }
    }
  }

  /** Compares a side with the other chain, and fails on an error. */
  private List<Finding> compare(ConnectionSide side) throws IOException {
    List<Finding> findings = Comparison.compare(side.view(), remoteOf(side));
    Comparison.requireNoError(findings);
    return findings;
  }

  private Deployment remoteOf(ConnectionSide side) {
    return otherThan(side).view();
  }

  private ConnectionSide otherThan(ConnectionSide side) {
    return side.equals(first) ? second : first;
  }

  private List<ConnectionSide> withCouncil() {
    return administered.stream().filter(ConnectionSide::hasCouncil).toList();
  }

  private LimitChoices limits() {
    return terms.limits().orElse(LimitChoices.DEFAULT);
  }
}
