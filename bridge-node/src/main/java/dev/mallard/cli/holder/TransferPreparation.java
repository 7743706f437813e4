package dev.mallard.cli.holder;

import dev.mallard.cli.common.HaltReports;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.ExportAccount;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.TokenCarrier;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.ContractCall;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.operations.flow.guide.GasQuote;
import dev.mallard.operations.flow.guide.SendCheck;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Runs the {@link SendCheck} for a transfer, prints its findings, and plans the transactions unless
 * a finding refuses the transfer.
 *
 * @param areNodesNamed whether the user has chosen the nodes that were asked for {@code halts}
 */
record TransferPreparation(
    Chains chains,
    List<ChainDescriptor> known,
    Deployment source,
    ChainDescriptor destination,
    TransferReport report,
    AcceptOption accepted,
    HaltReports halts,
    boolean areNodesNamed) {
  /**
   * A transfer that has passed all checks.
   *
   * @param optIn the recipient's opt-in on the destination, which must come first
   * @param gas the purchase of gas for the recipient
   */
  private record Passed(TransferPlan transfer, Optional<Plan> optIn, Optional<ContractCall> gas) {}

  /**
   * The sending account, with the callbacks for each purchase of gas and each transfer that it
   * sends.
   */
  record Payer(
      AccountKey key,
      Planner planner,
      AccountHistory history,
      Consumer<SentTransfer> onBought,
      Consumer<SentTransfer> onSent) {}

  /** Returns the plans of a transfer in their order, or empty if it is refused. */
  Optional<List<Plan>> plan(Payer payer, TransferRequest request, Optional<GasOrder> order)
      throws IOException {
    Optional<Passed> passed = run(request, Optional.of(payer.key()), order);
    if (passed.isEmpty()) {
      return Optional.empty();
    }

    List<Plan> plans = new ArrayList<>(passed.get().optIn().stream().toList());
    Plan sending = payer.planner().transfers().transfer(passed.get().transfer(), payer.onSent());
    Plan once = payer.history().once(sending, List.of(Executor.TRANSFER));
    // Buy the gas before the transfer, so that a repeated run which finds the transfer already sent
    // has nothing left to do.
    Optional<ContractCall> purchase = passed.get().gas();
    plans.add(purchase.isEmpty() ? once : planPurchase(payer, purchase.get()).and(once));
    return Optional.of(plans);
  }

  /**
   * Returns the plan that buys the requested amount of the destination's native token without a
   * transfer, or empty if a check refuses the purchase.
   */
  Optional<List<Plan>> planGas(Payer payer, GasOrder order, AccountAddress recipient)
      throws IOException {
    Optional<ContractCall> purchase = runForGas(order, recipient);
    return purchase.isEmpty()
        ? Optional.empty()
        : Optional.of(List.of(planPurchase(payer, purchase.get())));
  }

  private static Plan planPurchase(Payer payer, ContractCall purchase) throws IOException {
    Plan plan = payer.planner().transfers().buyGas(purchase, payer.onBought());
    return payer.history().once(plan, List.of(GasOrder.LABEL));
  }

  /** Prints the calls that the sender's own wallet must make. Returns false if they are refused. */
  boolean printCalls(TransferRequest request, Optional<GasOrder> order) throws IOException {
    Optional<Passed> passed = run(request, Optional.empty(), order);
    passed.ifPresent(checked ->
        report.printCalls(
            request.sender().orElseThrow().plain(),
            source.file(),
            Stream.concat(checked.gas().stream(), checked.transfer().calls().stream()).toList()));
    return passed.isPresent();
  }

  /**
   * Returns the gas limit for calling the recipient if {@code --gas} is not given. It is the gas
   * that the source's TokenBridge gives a transfer on this destination, which follows that chain's
   * costs and can be read without its RPC.
   */
  static long defaultGas(Deployment source, ChainDescriptor destination, Bytes call)
      throws IOException {
    return call.isEmpty() ? 0 : source.tokenBridge().arrivalGas(destination.id());
  }

  /**
   * Checks a transfer and prints the findings. Returns the transfer, with its amount rounded down
   * as its destination requires, or empty if it is refused.
   *
   * @param key the sender's key, which opts the recipient in if it controls that account
   */
  private Optional<Passed> run(
      TransferRequest request, Optional<AccountKey> key, Optional<GasOrder> order)
      throws IOException {
    Quote quote;
    try (SendCheck check = check()) {
      quote = check.transfer(request, order.isPresent());
    }
    TransferRequest rounded =
        quote.transfer().map(sent -> request.withAmount(sent.amount())).orElse(request);
    quote.price().ifPresent(price -> report.fee(source.file(), price, rounded));
    quote.transfer().ifPresent(report::amounts);
    quote.route().ifPresent(report::route);
    GasQuote gas = gas(order, quote, request.recipient().orElseThrow());
    boolean buys = order.isPresent() && gas.offer().isPresent();
    boolean optsIn =
        quote.has(QuoteCode.RECIPIENT_NOT_OPTED_IN)
            && key.isPresent()
            && controlledAccount(chains, destination, key.get()).equals(request.recipient());

    List<Finding> findings = new ArrayList<>();
    for (Finding found : quote.warnings()) {
      if (optsIn && found.is(QuoteCode.RECIPIENT_NOT_OPTED_IN)) {
        findings.add(
            QuoteCode.RECIPIENT_NOT_OPTED_IN.warning(
                found.detail(), "It opts in before the transfer."));
      } else if (!(buys && found.is(QuoteCode.RECIPIENT_WITHOUT_GAS))) {
        findings.add(found);
      }
    }
    boolean lacksGas =
        order.isPresent()
            && !buys
            && (order.get().amount().isPresent()
                || quote.has(QuoteCode.RECIPIENT_WITHOUT_GAS)
                || quote.has(QuoteCode.DESTINATION_UNCHECKED));
    if (lacksGas) {
      findings.add(GasOrder.unavailable(gas.obstacles()));
    }
    findings.addAll(nodeFindings(quote.isDeposit()));
    if (order.isEmpty()) {
      quote.gas().ifPresent(report::gasOffer);
    }
    if (!report.review(findings, accepted)) {
      return Optional.empty();
    }
    if (order.isEmpty() && quote.gas().isPresent()) {
      report.out().println("  To buy that gas with the transfer, add --buy-gas.");
    } else if (order.isPresent() && !buys) {
      report
          .out()
          .println(
              "  The quote shows no need for gas, so none is bought; --buy-gas=AMOUNT buys it anyway.");
    }
    TransferPlan transfer =
        carrier(request).planTransfer(rounded, destination, quote.price().orElseThrow());
    Optional<ContractCall> purchase =
        gas.offer()
            .filter(_ -> buys)
            .map(offer ->
                GasOrder.accept(
                    offer, source, destination, request.recipient().orElseThrow(), report));
    report.calls(transfer.calls());
    Optional<Plan> optIn = optsIn ? Optional.of(optIn(key.orElseThrow(), quote)) : Optional.empty();
    return Optional.of(new Passed(transfer, optIn, purchase));
  }

  /**
   * Checks a purchase of the destination's native token without a transfer, and prints the
   * findings. Returns the contract call that buys it, or empty if a finding refuses it.
   */
  private Optional<ContractCall> runForGas(GasOrder order, AccountAddress recipient)
      throws IOException {
    Quote quote;
    try (SendCheck check = check()) {
      quote =
          check.purchase(
              new QuoteRequest.OfPurchase(
                  source.id(),
                  destination.id(),
                  order.amount().orElseThrow(),
                  Optional.of(recipient.address())));
    }
    List<Finding> findings = new ArrayList<>(quote.warnings());
    findings.addAll(nodeFindings(/* isDeposit= */ false));
    return report.review(findings, accepted)
        ? quote.gas().map(offer -> GasOrder.accept(offer, source, destination, recipient, report))
        : Optional.empty();
  }

  private SendCheck check() {
    return new SendCheck(known, chains::open, Access.COMMAND);
  }

  private GasQuote gas(Optional<GasOrder> order, Quote quote, AccountAddress recipient)
      throws IOException {
    if (quote.has(QuoteCode.DESTINATION_UNCHECKED)) {
      return new GasQuote(Optional.empty(), List.of("the destination's pools cannot be read"));
    }
    return order.flatMap(GasOrder::amount).isPresent()
        ? order.get().quote(source, chains.open(destination), recipient)
        : new GasQuote(quote.gas(), List.of());
  }

  /**
   * Returns the findings that only bridge nodes can supply: halted streams, and nodes that could
   * not be asked. A node adds its own halts to the quotes that it serves in the same way.
   */
  private List<Finding> nodeFindings(boolean isDeposit) {
    StreamId stream = new StreamId(source.id(), destination.id());
    List<Finding> findings = new ArrayList<>();
    halts.faults().forEach(halt -> findings.add(halt.asHalt(stream, isDeposit)));
    boolean refuses = isDeposit && areNodesNamed;
    for (String failure : halts.failures()) {
      findings.add(
          QuoteCode.STREAM_UNCHECKED.riskIf(
              refuses, StreamWarning.sentence(failure), "Check --node or --config."));
    }
    return findings;
  }

  private TokenCarrier carrier(TransferRequest request) {
    return source.routes().stream()
        .filter(route -> request.route().equals(Optional.of(route.address())))
        .findFirst()
        .map(source::carrier)
        .orElseGet(source::tokenBridge);
  }

  private Plan optIn(AccountKey key, Quote quote) throws IOException {
    return chains.open(destination).as(key).tokenBridge().optIn(quote.arrives().orElseThrow());
  }

  /**
   * Returns the account for which a key can sign on a chain now, if there is one. It opens the
   * chain only if the account may have been rekeyed.
   */
  static Optional<AccountAddress> controlledAccount(
      Chains chains, ChainDescriptor chain, AccountKey key) throws IOException {
    if (key instanceof ExportAccount) {
      return Optional.empty(); // On another chain, its address may have other owners or none.
    }
    return Families.of(chain).controlledAccount(chains, chain, key);
  }
}
