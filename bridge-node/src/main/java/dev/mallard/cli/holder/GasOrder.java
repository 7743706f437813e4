package dev.mallard.cli.holder;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.transfer.ContractCall;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.flow.guide.GasQuote;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.TransactionRecord;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * A request to buy the destination's native token for a transfer's recipient, from a gas pool that
 * the chain file lists.
 *
 * @param amount in the destination's wei; empty to buy the amount that the transfer's quote offers
 */
record GasOrder(Optional<BigInteger> amount) {
  /** The label under which the executor records the purchase's transaction. */
  static final String LABEL = "gas";

  /**
   * Returns the purchases of gas that an earlier run of this command has sent, or empty if it has
   * sent none.
   */
  static Optional<List<SentTransfer>> ofEarlierRun(Deployment source, AccountHistory payer)
      throws IOException {
    Optional<TransactionRecord> bought = payer.executed(LABEL);
    return bought.isEmpty()
        ? Optional.empty()
        : Optional.of(source.history().gasPurchases(bought.get().id()));
  }

  /** Asks the gas pools for their price for {@code amount}, which must be present. */
  GasQuote quote(Deployment source, Deployment destination, AccountAddress recipient)
      throws IOException {
    return GasQuote.read(
        source, destination, amount.orElseThrow(), Optional.of(recipient.address()));
  }

  /**
   * Returns the finding that refuses the transfer because no gas pool can sell the requested gas.
   */
  static Finding unavailable(List<String> obstacles) {
    return QuoteCode.GAS_UNAVAILABLE.error(
        "No gas can be bought"
            + (obstacles.isEmpty()
                ? " from a listed gas pool"
                : ": " + String.join("; ", obstacles))
            + ".",
        "`mallard token list` shows the gas pools.");
  }

  /** Prints and records a gas pool's offer, and returns the contract call that buys it. */
  static ContractCall accept(
      Quote.GasOffer offer,
      Deployment source,
      ChainDescriptor destination,
      AccountAddress recipient,
      TransferReport report) {
    ContractCall purchase =
        source.gasPools().stream()
            .filter(pool -> pool.address().equals(offer.pool()))
            .findFirst()
            .orElseThrow()
            .purchase(offer, destination, recipient);
    report.gasOffer(offer);
    Currency unit = source.file().currency();
    report.out().println(GasQuote.describe(offer, source.file(), destination));
    report
        .out()
        .println(
            "  Its price is "
                + unit.exact(offer.price())
                + ", and its message fee "
                + unit.exact(offer.fee())
                + ".");
    report.calls(List.of(purchase));
    return purchase;
  }
}
