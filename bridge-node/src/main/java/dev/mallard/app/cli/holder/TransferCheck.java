package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.HaltReports;
import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.Families;
import dev.mallard.bridge.family.Family;
import dev.mallard.bridge.family.MismatchException;
import dev.mallard.bridge.family.TokenCarrier;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.account.AccountAddress;
import dev.mallard.bridge.family.model.guide.Quote;
import dev.mallard.bridge.family.model.guide.TransferRequest;
import dev.mallard.bridge.family.model.transfer.ContractCall;
import dev.mallard.bridge.family.model.transfer.TransferPlan;
import dev.mallard.bridge.flow.guide.GasQuote;
import dev.mallard.bridge.flow.guide.TransferQuote;
import dev.mallard.bridge.flow.guide.TrustWarnings;
import dev.mallard.bridge.flow.route.RoutePair;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.ExportAccount;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Quotes a transfer, reports its fee and warnings, and decides whether it may be sent. */
record TransferCheck(
    Chains chains,
    List<ChainDescriptor> known,
    Deployment source,
    ChainDescriptor destination,
    TransferReport report,
    HaltReports halts) {
  /**
   * A transfer without a fatal warning.
   *
   * @param optIn the recipient's opt-in on the destination, which must come first
   * @param gas the purchase of gas for the recipient
   */
  record Passed(TransferPlan transfer, Optional<Plan> optIn, Optional<ContractCall> gas) {}

  /**
   * Returns the transfer, rounded down as its destination requires, or empty if a warning is fatal.
   *
   * @param key the sender's key, which opts the recipient in if it controls that account
   */
  Optional<Passed> run(TransferRequest request, Optional<AccountKey> key, Optional<GasOrder> order)
      throws IOException {
    Optional<String> failure = Optional.empty();
    Quote quote;
    try {
      quote =
          TransferQuote.read(
              request, source, chains.open(destination), this::open, order.isPresent());
    } catch (MismatchException unusable) {
      throw unusable; // Only an outage excuses the destination's checks.
    } catch (IOException unreachable) {
      quote =
          TransferQuote.readSource(request, source, destination)
              .filter(_ -> order.isEmpty())
              .orElseThrow(() ->
                  new IOException(
                      unreachable.getMessage()
                          + ": the transfer could not be checked, so nothing was sent",
                      unreachable));
      failure =
          Optional.of("  " + unreachable.getMessage() + ": the destination could not be checked.");
    }
    TransferRequest rounded =
        quote.transfer().map(sent -> request.withAmount(sent.amount())).orElse(request);
    quote.price().ifPresent(price -> report.fee(source.file(), price, rounded));
    failure.ifPresent(report.out()::println);
    quote.transfer().ifPresent(report::amounts);
    quote.route().ifPresent(report::route);
    GasQuote gas =
        order.flatMap(GasOrder::amount).isPresent()
            ? order.get().quote(source, chains.open(destination), request.recipient().orElseThrow())
            : new GasQuote(quote.gas(), List.of());
    boolean buys = order.isPresent() && gas.offer().isPresent();

    Predicate<Quote.Warning> lacksOptIn =
        warning -> warning.code().equals(Quote.Warning.NOT_OPTED_IN);
    boolean optsIn =
        quote.warnings().stream().anyMatch(lacksOptIn)
            && key.isPresent()
            && controlledAccount(chains, destination, key.get()).equals(request.recipient());
    boolean isPossible =
        report.warnings(
            quote.warnings().stream()
                .filter(warning -> !(buys && isWithoutGas(warning)))
                .map(warning ->
                    optsIn && lacksOptIn.test(warning)
                        ? new Quote.Warning(
                            warning.code(),
                            warning.text(),
                            "It opts in before the transfer.",
                            false)
                        : warning)
                .toList());
    if (!buys) {
      isPossible &= maySendWithoutGas(order, quote, gas);
    }
    Optional<RoutePair> route = routeOf(request);
    boolean isDeposit =
        route.isPresent()
            ? route.get().isDeposit()
            : !source.tokenBridge().originOf(request.token()).chain().equals(request.to());
    isPossible &=
        report.warnings(StreamWarnings.read(chains, source.file(), destination, isDeposit, halts));
    if (!isPossible) {
      report.out().println("Nothing was sent.");
      return Optional.empty();
    }
    TokenCarrier carrier =
        route.isPresent() ? source.carrier(route.get().source().route()) : source.tokenBridge();
    TransferPlan transfer = carrier.planTransfer(rounded, destination, quote.price().orElseThrow());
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
   * Returns the purchase of a named amount of gas without a transfer, or empty if a warning is
   * fatal.
   */
  Optional<ContractCall> runForGas(GasOrder order, AccountAddress recipient) throws IOException {
    Deployment other = chains.open(destination);
    GasQuote gas = order.quote(source, other, recipient);
    List<Quote.Warning> warnings = new ArrayList<>();
    if (gas.offer().isEmpty()) {
      warnings.add(GasOrder.unavailable(gas.obstacles()));
    } else {
      // A holder may need the gas for a refund, so only what stops an exit stops the purchase.
      warnings.addAll(
          TrustWarnings.of(
              source.inbox().trust(other.id()),
              Optional.of(other.inbox().trust(source.id())),
              /* isDeposit= */ false));
      warnings.addAll(
          StreamWarnings.read(chains, source.file(), destination, /* isDeposit= */ false, halts));
    }
    if (!report.warnings(warnings)) {
      report.out().println("Nothing was sent.");
      return Optional.empty();
    }
    return gas.offer().map(offer -> GasOrder.accept(offer, source, destination, recipient, report));
  }

  /** Reports why no gas is bought, and returns false if an order for it cannot be filled. */
  private boolean maySendWithoutGas(Optional<GasOrder> order, Quote quote, GasQuote gas) {
    if (order.isEmpty()) {
      if (quote.gas().isPresent()) {
        report.gasOffer(quote.gas().get());
        report.out().println("  To buy that gas with the transfer, add --buy-gas.");
      }
      return true;
    }
    if (order.get().amount().isPresent()
        || quote.warnings().stream().anyMatch(TransferCheck::isWithoutGas)) {
      return report.warnings(List.of(GasOrder.unavailable(gas.obstacles())));
    }
    if (quote.warnings().stream().noneMatch(Quote.Warning::isFatal)) {
      report
          .out()
          .println(
              "  The quote shows no need for gas, so none is bought; --buy-gas=AMOUNT buys it anyway.");
    }
    return true;
  }

  private Plan optIn(AccountKey key, Quote quote) throws IOException {
    return chains.open(destination).as(key).tokenBridge().optIn(quote.arrives().orElseThrow());
  }

  private Optional<RoutePair> routeOf(TransferRequest request) throws IOException {
    return request.route().isEmpty()
        ? Optional.empty()
        : RoutePair.at(request.route().get(), source, chains.open(destination));
  }

  private static boolean isWithoutGas(Quote.Warning warning) {
    return warning.code().equals(Quote.Warning.WITHOUT_GAS);
  }

  private Optional<Deployment> open(RsmId chain) throws IOException {
    Optional<ChainDescriptor> file = ChainDescriptor.find(known, chain);
    return file.isEmpty() ? Optional.empty() : Optional.of(chains.open(file.get()));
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
    Family family = Families.of(chain);
    return family.traits().capabilities().hasRekeying()
            && chains.open(chain).as(key).isRekeyedAway()
        ? Optional.empty()
        : family.accountOf(key);
  }
}
