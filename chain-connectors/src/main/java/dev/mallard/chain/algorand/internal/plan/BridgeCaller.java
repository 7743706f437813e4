package dev.mallard.chain.algorand.internal.plan;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;

/** Completes groups that call a deployment's applications, and executes them through one algod. */
public record BridgeCaller(Algod algod, BridgeApps apps) {

  /**
   * Returns a planner that adds opcode budget and references with calls of the Inbox's {@code pad}.
   * Those are allowed even in a group that may call only the Inbox.
   */
  public GroupPlanner planner(Signer payer) {
    return new GroupPlanner(algod, payer, innerCalls -> apps.inbox().pad(payer, innerCalls));
  }

  /**
   * Plans and sends the calls, waits for their block, and returns one result for each call.
   *
   * @throws AlgodException.Rejected with the {@linkplain BridgeApps#explain explained} reason, if
   *     they fail
   */
  public List<ExecutedTransaction> execute(Signer payer, List<Transaction> calls)
      throws AlgodException {
    return execute(Optional.empty(), payer, calls);
  }

  /**
   * Executes the calls only on the network that has the given genesis hash, if one is given.
   *
   * @throws AlgodException.Rejected also if algod is on another network; nothing is signed then
   */
  public List<ExecutedTransaction> execute(
      Optional<Bytes32> genesisHash, Signer payer, List<Transaction> calls) throws AlgodException {
    try {
      return planner(payer).execute(calls, genesisHash);
    } catch (AlgodException.Rejected e) {
      throw new AlgodException.Rejected(apps.explain(algod, String.valueOf(e.getMessage())));
    }
  }
}
