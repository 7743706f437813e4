package dev.mallard.family.connect;

import dev.mallard.family.chain.Change;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.connect.Dialog.Result;
import dev.mallard.family.register.LimitChoices;
import dev.mallard.family.register.TokenLink;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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

  /** Takes steps until the chains are connected, or the other chain's administrator must act. */
  public Result run() throws IOException {
    List<Finding> findings = prepare();
    TokenLink tokens = prepareTokens();
    for (ConnectionSide side : List.of(first, second)) {
      side.describeStake(terms.excluded()).forEach(dialog::println);
    }
    Result end = FirstEpochs.begin(administered, terms, dialog);
    if (end.isDone() && remoteOf(administered.getFirst()).epoch().signum() == 0) {
      // The other chain has no epoch yet, so this run cannot finish. Opening this chain's stream
      // now lets the other administrator register this chain without waiting for another run.
      end = dialog.execute(List.of(planOpening(administered.getFirst(), pricing.now())));
    }
    if (end.isDone()) {
      finality.awaitEpoch(first.view());
      finality.awaitEpoch(second.view());
      tokens.chooseLimits().forEach(dialog::println);
      end = advance(pricing.now(), tokens);
    } else if (end == Result.ONLY_SHOWN) {
      dialog.println(
          "Later, once both chains have an epoch: connect them, and " + limits().describe() + ".");
    }
    if (end == Result.ONLY_SHOWN) {
      printWarnings(findings);
      Optional<Gateways> gateways = first.gatewaysWith(second, dialog);
      if (gateways.isPresent()) {
        gateways.get().preview();
      }
    }
    return end.isDone() ? finish(tokens) : end;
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
      throw new IOException(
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

  private Result advance(MessagePrice price, TokenLink tokens) throws IOException {
    List<String> last = new ArrayList<>();
    for (ConnectionSide side : administered) {
      for (String step : planLastStage(side, price, tokens).descriptions()) {
        last.add("  - on chain " + side.id() + ", " + step);
      }
    }
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<Plan> plans = new ArrayList<>();
      for (ConnectionSide side : administered) {
        finality.awaitOpening(side.view(), remoteOf(side));
        planNextStage(side, price, tokens).ifPresent(plans::add);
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

  private Optional<Plan> planNextStage(ConnectionSide side, MessagePrice price, TokenLink tokens)
      throws IOException {
    ChainView remote = remoteOf(side);
    return Stages.planNext(
        side.view(),
        remote,
        planOpening(side, price),
        set -> side.planRegistration(remote, set),
        () -> planLastStage(side, price, tokens));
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
    return side.tokens().join(plans).remaining();
  }

  /**
   * Verifies the connection, links the gateways and, if requested, hands administration over to the
   * councils. The hand-over happens only once this account's chains are fully connected, because
   * the account then loses the right to connect them.
   */
  private Result finish(TokenLink tokens) throws IOException {
    for (Change limit : tokens.missingLimits()) {
      dialog.println("Still to do on " + limit.chain().label() + ": " + limit.description());
      dialog.println("  Next: its administrator or council runs `mallard token add` for it.");
    }
    ChainView here = administered.getFirst().view();
    ChainView there = remoteOf(administered.getFirst());
    List<Finding> findings = compare(administered.getFirst());
    boolean isConnectedThere = isConnected(there, here);
    boolean isDone = isConnected(here, there) && (isConnectedThere || administered.size() == 1);
    printWarnings(findings);
    if (!isDone && administered.size() == 2) {
      throw new IOException(
          "the chains are not connected: resolve the warnings above, then repeat this command");
    }
    if (isDone && !linkGateways(administered.getFirst())) {
      return Result.REFUSED;
    }
    boolean isHandingOver = isDone && terms.isHandOverRequested();
    Result end = isHandingOver ? handOver() : Result.DONE;
    if (!end.isDone()) {
      return end;
    }
    if (!isDone) {
      dialog.println(
          ("Chain " + here.id() + " waits for chain " + there.id())
              + ". Next: the administrator there runs this command, then you run it again.");
    } else if (isConnectedThere
        && findings.stream().noneMatch(finding -> finding.severity() == Severity.INCOMPLETE)) {
      dialog.println("The chains are connected. Next, at each validator: mallard check --live");
    } else {
      dialog.println(
          ("Chain " + here.id() + " has registered the other chain.")
              + " Next: the administrator there runs this command too.");
    }
    printRemainingPowers(isHandingOver);
    return end;
  }

  private boolean linkGateways(ConnectionSide side) throws IOException {
    Optional<Gateways> gateways = side.gatewaysWith(side.equals(first) ? second : first, dialog);
    return gateways.isEmpty() || gateways.get().afterConnect();
  }

  private static boolean isConnected(ChainView local, ChainView remote) throws IOException {
    return local.heldSet(remote.id()).isPresent()
        && local.hasPrice(remote.id())
        && !local.boundBridge(remote.id()).equals(BridgeAddress.ZERO);
  }

  private Result handOver() throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (ConnectionSide side : withCouncil()) {
      plans.add(side.planHandOver());
    }
    return dialog.execute(plans);
  }

  private void printRemainingPowers(boolean isHandedOver) {
    List<ConnectionSide> councils = withCouncil();
    if (!isHandedOver && !councils.isEmpty()) {
      String all = councils.size() == 1 ? "it" : "them";
      dialog.println(
          "Your key still administers "
              + (councils.size() == administered.size() ? all : "chain " + councils.getFirst().id())
              + " alone: once all chains are connected, run this again with --hand-over.");
    }
    for (ConnectionSide side : administered) {
      if (!side.hasCouncil()) {
        dialog.println(
            ("Chain " + side.id() + " has no council, so your key remains its administrator.")
                + " Keep it safe: only it can replace a remote validator set.");
      }
    }
  }

  /**
   * Prints the warnings among the results of comparing the two chains' contracts, except those
   * whose remedy is to run {@code mallard connect}.
   */
  private void printWarnings(List<Finding> findings) {
    for (Finding finding : findings) {
      if (finding.severity() == Severity.WARNING && !finding.remedy().equals(Comparison.CONNECT)) {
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

  private ChainView remoteOf(ConnectionSide side) {
    return side.equals(first) ? second.view() : first.view();
  }

  private List<ConnectionSide> withCouncil() {
    return administered.stream().filter(ConnectionSide::hasCouncil).toList();
  }

  private LimitChoices limits() {
    return terms.limits().orElse(LimitChoices.DEFAULT);
  }
}
