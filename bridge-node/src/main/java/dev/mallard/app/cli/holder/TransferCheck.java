package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.HaltReports;
import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.Families;
import dev.mallard.bridge.family.Family;
import dev.mallard.bridge.family.MismatchException;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.account.AccountAddress;
import dev.mallard.bridge.family.model.guide.Quote;
import dev.mallard.bridge.family.model.guide.TransferRequest;
import dev.mallard.bridge.family.model.transfer.TransferPlan;
import dev.mallard.bridge.flow.guide.TransferQuote;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.ExportAccount;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/** Quotes a transfer, reports its fee and warnings, and decides whether it may be sent. */
record TransferCheck(
    Chains chains,
    Deployment source,
    ChainDescriptor destination,
    TransferReport report,
    HaltReports halts) {
  /**
   * A transfer without a fatal warning.
   *
   * @param optIn the recipient's opt-in on the destination, which must come first
   */
  record Passed(TransferPlan transfer, Optional<Plan> optIn) {}

  /**
   * Returns the transfer, rounded down as its destination requires, or empty if a warning is fatal.
   *
   * @param key the sender's key, which opts the recipient in if it controls that account
   */
  Optional<Passed> run(TransferRequest request, Optional<AccountKey> key) throws IOException {
    Optional<String> failure = Optional.empty();
    Quote quote;
    try {
      quote = TransferQuote.read(request, source, chains.open(destination));
    } catch (MismatchException unusable) {
      throw unusable; // Only an outage excuses the destination's checks.
    } catch (IOException unreachable) {
      quote =
          TransferQuote.readSource(request, source, destination)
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

    Predicate<Quote.Warning> lacksOptIn =
        warning -> warning.code().equals(Quote.Warning.NOT_OPTED_IN);
    boolean optsIn =
        quote.warnings().stream().anyMatch(lacksOptIn)
            && key.isPresent()
            && controlledAccount(chains, destination, key.get()).equals(request.recipient());
    boolean isPossible =
        report.warnings(
            quote.warnings().stream()
                .map(warning ->
                    optsIn && lacksOptIn.test(warning)
                        ? new Quote.Warning(
                            warning.code(),
                            warning.text(),
                            "It opts in before the transfer.",
                            false)
                        : warning)
                .toList());
    boolean isDeposit =
        !source.tokenBridge().originOf(request.token()).chain().equals(request.to());
    isPossible &=
        report.warnings(StreamWarnings.read(chains, source.file(), destination, isDeposit, halts));
    if (!isPossible) {
      report.out().println("Nothing was sent.");
      return Optional.empty();
    }
    TransferPlan transfer =
        source.tokenBridge().planTransfer(rounded, destination, quote.price().orElseThrow());
    report.calls(transfer.calls());
    Optional<Plan> optIn =
        optsIn
            ? Optional.of(
                chains
                    .open(destination)
                    .as(key.orElseThrow())
                    .tokenBridge()
                    .optIn(quote.arrives().orElseThrow()))
            : Optional.empty();
    return Optional.of(new Passed(transfer, optIn));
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
