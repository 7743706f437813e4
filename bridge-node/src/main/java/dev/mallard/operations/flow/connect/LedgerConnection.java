package dev.mallard.operations.flow.connect;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Connects a chain that has the bridge's contracts to a ledger: a system without contracts, such as
 * etcd. The ledger's owner registers the chain on the ledger separately.
 */
public record LedgerConnection(
    Planner admin, NamedTable ledger, ConnectionTerms terms, Dialog dialog) {
  /** Takes all steps that remain on the chain. */
  public Dialog.Result run() throws IOException {
    Deployment chain = admin.deployment();
    chain.requireUsable(dialog::println);
    Comparison.requireNoError(chain.check());
    if (!admin.isAdmin()) {
      throw new IOException(
          ("account " + admin.account() + " is not the administrator of " + chain.label())
              + ": give the key that deployed the contracts, or see `mallard council`");
    }
    admin.inbox().requireLedger(ledger);
    dialog.println(
        "Chain "
            + ledger.table().rsm()
            + " pays no fees: this chain's validators pay the gas for all its messages.");
    chain.registry().describeStake(terms.excluded()).forEach(dialog::println);
    Dialog.Result end =
        FirstEpochs.begin(List.of(admin), List.of(chain), terms, dialog, Optional.empty());
    if (end.isDone()) {
      new Finality(dialog).awaitEpoch(chain);
      BigInteger price = terms.weiPerGas().orElse(chain.inbox().gasCosts().weiPerGas());
      end = dialog.execute(List.of(admin.inbox().connectLedger(ledger, price)));
    }
    if (!end.isDone() || !terms.isHandOverRequested()) {
      return end;
    }
    Planner.Council council =
        admin.council().orElseThrow(() -> new IOException(chain.label() + " has no council"));
    return dialog.execute(List.of(council.handOver()));
  }
}
