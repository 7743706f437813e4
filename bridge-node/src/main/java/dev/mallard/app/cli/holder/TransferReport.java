package dev.mallard.app.cli.holder;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.config.input.Amounts;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.transfer.TransferCalls.Call;
import dev.mallard.evm.transfer.TransferSent;
import dev.mallard.guide.Quote;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints the progress of {@code mallard transfer}, and collects it for {@code --json}. */
final class TransferReport {
  private final PrintWriter out;
  private final List<Quote.Warning> warnings = new ArrayList<>();
  private final List<PlannedCall> calls = new ArrayList<>();
  private final List<Transfer> transfers = new ArrayList<>();
  private Optional<Fee> fee = Optional.empty();

  @JsonPropertyOrder("fee")
  record Report(
      @JsonUnwrapped Optional<Fee> fee,
      List<Quote.Warning> warnings,
      List<PlannedCall> calls,
      List<Transfer> transfers) {}

  record Fee(RsmId chain, BigInteger fee) {}

  record PlannedCall(String description, BridgeAddress to, BigInteger value, String data) {}

  record Transfer(
      String id,
      BridgeAddress sender,
      String transaction,
      ArrivalWait.State state,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String delivery) {}

  /** Creates a report that prints its human-readable text to {@code out}. */
  TransferReport(PrintWriter out) {
    this.out = out;
  }

  PrintWriter out() {
    return out;
  }

  void fee(ChainFile source, BigInteger wei) {
    fee = Optional.of(new Fee(source.id(), wei));
    out.println(
        ("The fee is " + Amounts.rounded(wei) + " " + ChainText.nativeUnit(source))
            + "; twice that is sent, and the excess is returned at once. Gas is extra.");
  }

  /** Records and prints the warnings, and returns true if none of them is fatal. */
  boolean warnings(List<Quote.Warning> found) {
    warnings.addAll(found);
    return printWarnings(found, out);
  }

  /** Prints the warnings, and returns true if none of them is fatal. */
  static boolean printWarnings(List<Quote.Warning> warnings, PrintWriter out) {
    warnings.forEach(warning -> out.println("  " + warning.text() + " " + warning.remedy()));
    return warnings.stream().noneMatch(Quote.Warning::isFatal);
  }

  /** Records the planned calls for the JSON report, without printing them. */
  void calls(List<Call> planned) {
    for (Call call : planned) {
      calls.add(new PlannedCall(call.what(), call.to(), call.value(), call.data()));
    }
  }

  /** Prints the calls that an external wallet must make for the transfer. */
  void printCalls(String sender, ChainFile source, List<Call> planned) {
    out.println(
        "On " + ChainText.label(source) + ", have account " + sender + " make, in this order:");
    for (Call call : planned) {
      out.println("  - " + call.what());
      out.println("      to     " + call.to().toHex());
      out.println("      value  " + call.value() + " wei");
      out.println("      data   " + call.data());
    }
    out.println(
        "Nothing was sent. With the hash of the transaction that carries the last call:"
            + "  mallard transfer --follow HASH --wait");
  }

  void sent(ChainFile source, TransferSent sent) {
    out.println("sent " + sent.id());
    ChainText.transactionUrl(source, sent.transaction()).ifPresent(url -> out.println("  " + url));
  }

  /** Records a transfer's last known state for the JSON report, without printing it. */
  void recordResult(TransferSent sent, ArrivalWait.Result result) {
    transfers.add(
        new Transfer(
            sent.id().toString(),
            sent.sender(),
            sent.transaction(),
            result.state(),
            result.transaction()));
  }

  Report json() {
    return new Report(fee, warnings, calls, transfers);
  }
}
