package dev.mallard.cli.holder;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.node.api.json.WarningJson;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.ContractCall;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints the progress of {@code mallard transfer}, and collects it for {@code --json}. */
final class TransferReport {
  private final PrintWriter out;
  private final List<WarningJson> warnings = new ArrayList<>();
  private final List<PlannedCall> calls = new ArrayList<>();
  private final List<Transfer> transfers = new ArrayList<>();
  private final List<Transfer> gasPurchases = new ArrayList<>();
  private Optional<Quote.Route> route = Optional.empty();
  private Optional<Quote.GasOffer> gas = Optional.empty();
  private Optional<Fee> fee = Optional.empty();
  private Optional<Units> amounts = Optional.empty();

  @JsonPropertyOrder("fee")
  record Document(
      @JsonUnwrapped Optional<Fee> fee,
      List<WarningJson> warnings,
      List<PlannedCall> calls,
      List<Transfer> transfers,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<Units> amounts,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<Quote.Route> route,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<Quote.GasOffer> gas,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Transfer> gasPurchases) {}

  /**
   * Amounts in smallest units: {@code received} in the destination's, the others in the source's.
   */
  record Units(BigInteger sent, BigInteger dust, BigInteger received) {}

  record Fee(RsmId chain, BigInteger fee) {}

  record PlannedCall(String description, BridgeAddress to, BigInteger value, String data) {}

  record Transfer(
      String id,
      BridgeAddress sender,
      String transaction,
      ArrivalWait.State state,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String delivery,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<BridgeAddress> ticket) {}

  /** Creates a report that prints its human-readable text to {@code out}. */
  TransferReport(PrintWriter out) {
    this.out = out;
  }

  PrintWriter out() {
    return out;
  }

  void fee(ChainDescriptor source, Quote.Price price, TransferRequest request) {
    fee = Optional.of(new Fee(source.id(), price.fee()));
    Currency currency = source.currency();
    String payment = currency.exact(price.value().subtract(request.nativeAmount()));
    String excess = " is sent, and the excess is returned at once. ";
    out.println(
        "The fee is "
            + currency.exact(price.fee())
            + price
                .storageDeposit()
                .map(deposit ->
                    (", including "
                            + currency.exact(deposit)
                            + " for the transfer's permanent record; ")
                        + (payment + excess + "Network fees are extra."))
                .orElse("; twice that" + excess + "Gas is extra."));
  }

  /**
   * Records the amounts for the JSON report. It prints nothing, because a warning already tells of
   * any remainder that is too small for the destination's decimals.
   */
  void amounts(Quote.Transfer quoted) {
    amounts =
        quoted.received().map(received -> new Units(quoted.amount(), quoted.dust(), received));
  }

  /** Records and prints a token route's terms: whom its holders must trust, and how it refunds. */
  void route(Quote.Route terms) {
    route = Optional.of(terms);
    out.println(terms.trust());
    out.println(terms.refund());
  }

  /** Records a gas pool's offer for the JSON report, without printing it. */
  void gasOffer(Quote.GasOffer offer) {
    gas = Optional.of(offer);
  }

  /** Records and prints the findings, and returns true if none of them refuses the transfer. */
  boolean review(List<Finding> findings, AcceptOption accepted) {
    findings.forEach(found -> warnings.add(WarningJson.of(found)));
    return accepted.risks(out).review(findings);
  }

  /** Records the planned calls for the JSON report, without printing them. */
  void calls(List<ContractCall> planned) {
    for (ContractCall call : planned) {
      calls.add(new PlannedCall(call.what(), call.to(), call.value(), call.data()));
    }
  }

  /** Prints the calls that an external wallet must make for the transfer. */
  void printCalls(String sender, ChainDescriptor source, List<ContractCall> planned) {
    out.println("On " + source.label() + ", have account " + sender + " make, in this order:");
    for (ContractCall call : planned) {
      out.println("  - " + call.what());
      out.println("      to     " + call.to().toHex());
      out.println(
          "      value  " + call.value() + " wei (" + source.currency().exact(call.value()) + ")");
      out.println("      data   " + call.data());
    }
    out.println(
        "Nothing was sent. With the hash of the transaction that carries the last call:"
            + "  mallard transfer --follow HASH --wait");
  }

  void sent(ChainDescriptor source, SentTransfer sent) {
    out.println("sent " + sent.id());
    printLink(source, sent.transaction(), out);
  }

  /** Prints a link to a transaction, given in hex, if it is known and the chain has an explorer. */
  static void printLink(ChainDescriptor chain, String transaction, PrintWriter out) {
    if (!transaction.isEmpty()) {
      String id = Families.of(chain).traits().notation().hash(Hash32.fromHex(transaction));
      chain.listing().transactionUrl(id).ifPresent(url -> out.println("  " + url));
    }
  }

  /** Records a transfer's last known state for the JSON report, without printing it. */
  void recordResult(SentTransfer sent, ArrivalWait.Result result) {
    transfers.add(describe(sent, result));
  }

  void bought(ChainDescriptor source, SentTransfer purchase) {
    out.println("bought gas with message " + purchase.id());
    printLink(source, purchase.transaction(), out);
  }

  /** Records a purchase's last known state, and prints it if it is final. */
  void recordPurchase(SentTransfer purchase, ArrivalWait.Result result) {
    gasPurchases.add(describe(purchase, result));
    if (result.hasArrived()) {
      out.println("  The gas has arrived.");
    } else if (result.state() == ArrivalWait.State.FAILED) {
      out.println("  The gas has not arrived. Its price is refunded, but not its message fee.");
    }
  }

  private static Transfer describe(SentTransfer sent, ArrivalWait.Result result) {
    return new Transfer(
        sent.id().toString(),
        sent.sender(),
        sent.transaction(),
        result.state(),
        result.transaction(),
        sent.ticket());
  }

  Document json() {
    return new Document(fee, warnings, calls, transfers, amounts, route, gas, gasPurchases);
  }
}
