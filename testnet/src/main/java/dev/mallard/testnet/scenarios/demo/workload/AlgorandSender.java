package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.state.NetworkPlan;
import java.io.IOException;
import java.util.List;

/** The test user's account on an Algorand chain of a local network. */
public record AlgorandSender(BridgeReader chain, Signer account) {
  /** The amount that is paid towards the fee of a message or a transfer. The excess is refunded. */
  public static final long FEE_MAX = 10_000 * AlgodChain.ALGO;

  private static final int ATTEMPTS_MAX = 5;

  public AlgorandSender(BridgeReader chain) {
    this(chain, AlgodChain.testAccount(NetworkPlan.USER));
  }

  /** Submits an Algorand transaction group without waiting for its block. */
  public void submit(List<Transaction> calls) throws IOException {
    Algod algod = chain.algod();
    for (int attempt = 1; ; attempt++) {
      try {
        algod.send(
            new BridgeCaller(algod, chain.apps()).planner(account).plan(calls).orThrow().signed());
        return;
      } catch (AlgodException.Rejected rejected) {
        if (attempt == ATTEMPTS_MAX) {
          throw new IOException(
              "a call was refused: "
                  + chain.apps().explain(algod, String.valueOf(rejected.getMessage())),
              rejected);
        }
        // The group was planned without the pending transactions, whose messages can change what
        // this group needs. Plan it again after the next block.
        algod.waitForBlockAfter(algod.status().lastRound());
      }
    }
  }
}
