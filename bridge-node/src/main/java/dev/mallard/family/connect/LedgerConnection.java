package dev.mallard.family.connect;

import dev.mallard.chain.ledger.NamedTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/** Connects a chain with contracts to a ledger, whose owner registers the chain separately. */
public record LedgerConnection(
    ConnectionSide side, NamedTable ledger, ConnectionTerms terms, Dialog dialog) {
  /** Takes all steps that remain on the chain. */
  public Dialog.Result run() throws IOException {
    side.preflight(dialog::println);
    Comparison.requireNoError(side.view().check());
    if (!side.isAdmin()) {
      throw new IOException(
          ("account " + side.account() + " is not the administrator of chain " + side.id())
              + ": give the key that deployed the contracts, or see `mallard council`");
    }
    side.requireLedger(ledger);
    dialog.println(
        "Chain "
            + ledger.table().rsm()
            + " pays no fees: this chain's validators pay the gas for all its messages.");
    side.describeStake(terms.excluded()).forEach(dialog::println);
    Dialog.Result end = FirstEpochs.begin(List.of(side), terms, dialog);
    if (end.isDone()) {
      new Finality(dialog).awaitEpoch(side.view());
      BigInteger price = terms.weiPerGas().orElse(side.view().inbox().gasCosts().weiPerGas());
      end = dialog.execute(List.of(side.planLedger(ledger, price)));
    }
    return end.isDone() && terms.isHandOverRequested()
        ? dialog.execute(List.of(side.planHandOver()))
        : end;
  }
}
