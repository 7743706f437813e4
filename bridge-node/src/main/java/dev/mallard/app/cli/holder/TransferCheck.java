package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.HaltReports;
import dev.mallard.family.Deployment;
import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.model.Access;
import dev.mallard.family.node.FamilyGuide;
import dev.mallard.family.transfer.TransferClient;
import dev.mallard.family.transfer.TransferDraft;
import dev.mallard.family.transfer.TransferOrder;
import dev.mallard.guide.Quote;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Quotes a transfer, reports its fee and warnings, and decides whether it may be sent. */
record TransferCheck(TransferClient source, TransferReport report, HaltReports halts) {
  /**
   * A transfer without a fatal warning.
   *
   * @param optIn the token on the destination to which the recipient must opt in first
   */
  record Passed(TransferDraft draft, Optional<BridgeAddress> optIn) {}

  /**
   * Returns the transfer, rounded down as its destination requires, or empty if a warning is fatal.
   *
   * @param key the sender's key, which opts the recipient in if it controls that account
   */
  Optional<Passed> run(TransferOrder order, Optional<AccountKey> key) throws IOException {
    Optional<String> failure = Optional.empty();
    Quote quote;
    try {
      quote = quote(order);
    } catch (IOException unreachable) {
      quote =
          Quote.ofMessage(
              Optional.empty(),
              Optional.empty(),
              source
                  .localWarnings(order)
                  .orElseThrow(() ->
                      new IOException(
                          unreachable.getMessage()
                              + ": the transfer could not be checked, so nothing was sent",
                          unreachable)));
      failure =
          Optional.of("  " + unreachable.getMessage() + ": the destination could not be checked.");
    }
    TransferDraft draft =
        source.draft(
            quote.transfer().map(sent -> order.withAmount(sent.amount())).orElse(order), quote);
    draft.fee().ifPresent(fee -> report.fee(order.source(), fee));
    failure.ifPresent(report.out()::println);
    quote.transfer().ifPresent(report::amounts);

    Predicate<Quote.Warning> lacksOptIn =
        warning -> warning.code().equals(Quote.Warning.NOT_OPTED_IN);
    boolean optsIn =
        quote.warnings().stream().anyMatch(lacksOptIn)
            && key.isPresent()
            && controlsRecipient(key.get(), order);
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
    isPossible &=
        report.warnings(
            StreamWarnings.read(order.source(), order.destination(), isDeposit(order), halts));
    if (!isPossible) {
      report.out().println("Nothing was sent.");
      return Optional.empty();
    }
    report.calls(draft.calls());
    return Optional.of(new Passed(draft, quote.arrives().filter(_ -> optsIn)));
  }

  private static Quote quote(TransferOrder order) throws IOException {
    try (FamilyGuide from = guide(order.source());
        FamilyGuide to = guide(order.destination())) {
      return from.quoteTo(to, order.toQuoteRequest());
    }
  }

  private static FamilyGuide guide(ChainDescriptor chain) {
    return Families.of(chain).nodeFeeds().guide(List.of(chain));
  }

  private static boolean controlsRecipient(AccountKey key, TransferOrder order) throws IOException {
    ChainDescriptor chain = order.destination();
    return Families.of(chain)
        .transfers()
        .controlledAccount(chain, key)
        .equals(Optional.of(order.recipient()));
  }

  private static boolean isDeposit(TransferOrder order) throws IOException {
    try (Deployment tokens = Families.of(order.source()).open(order.source(), Access.COMMAND)) {
      return !tokens.tokenBridge().originOf(order.token()).chain().equals(order.destination().id());
    }
  }
}
