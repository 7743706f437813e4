package dev.mallard.app.cli;

import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.transfer.TransferCalls.Call;
import dev.mallard.evm.transfer.TransferSent;
import dev.mallard.guide.Quote;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;

/** Prints what {@code mallard transfer} finds, and collects it for {@code --json}. */
final class TransferReport {
  private final PrintWriter out;
  private final JsonArray warnings = new JsonArray();
  private final JsonArray calls = new JsonArray();
  private final JsonArray transfers = new JsonArray();
  private final JsonObject json = new JsonObject();

  /**
   * @param out for people
   */
  TransferReport(PrintWriter out) {
    this.out = out;
  }

  PrintWriter out() {
    return out;
  }

  void fee(ChainFile source, BigInteger wei) {
    json.put("chain", source.id().value()).put("fee", wei.toString());
    out.println(
        ("The fee is " + TransactionOptions.coins(wei) + " " + ChainText.nativeUnit(source))
            + "; twice that is sent, and the excess is returned at once. Gas comes on top.");
  }

  /** Whether none of them is fatal. */
  boolean warnings(List<Quote.Warning> found) {
    for (Quote.Warning warning : found) {
      warnings.add(
          new JsonObject()
              .put("code", warning.code())
              .put("text", warning.text())
              .put("remedy", warning.remedy())
              .put("isFatal", warning.isFatal()));
    }
    return TransferCommand.show(found, out);
  }

  /** Only collects them. */
  void calls(List<Call> planned) {
    for (Call call : planned) {
      calls.add(
          new JsonObject()
              .put("description", call.what())
              .put("to", call.to().toHex())
              .put("value", call.value().toString())
              .put("data", call.data()));
    }
  }

  /** For a wallet that makes them. */
  void print(String sender, ChainFile source, List<Call> planned) {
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
    out.flush();
  }

  /** Only collects it. */
  void ended(TransferSent sent, ArrivalWait.Result result) {
    JsonObject transfer =
        new JsonObject()
            .put("id", sent.id().toString())
            .put("sender", sent.sender().toHex())
            .put("transaction", sent.transaction())
            .put("state", result.state().name().toLowerCase(Locale.ROOT));
    if (!result.transaction().isEmpty()) {
      transfer.put("delivery", result.transaction());
    }
    transfers.add(transfer);
  }

  JsonObject json() {
    return json.put("warnings", warnings).put("calls", calls).put("transfers", transfers);
  }
}
