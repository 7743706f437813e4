package dev.mallard.operations.algorand.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A group that was planned by simulation, and can be sent exactly so. */
public record Trial(
    AlgorandChain chain, AlgorandWallet payer, TransactionParams params, Plan plan) {
  /** Simulates the calls, and signs nothing. Fails if algod is on another network. */
  public static Trial of(AlgorandChain chain, AlgorandWallet payer, List<Transaction> calls)
      throws IOException {
    TransactionParams params = chain.algod().transactionParams();
    if (!params.genesisHash().equals(payer.genesisHash())) {
      throw new IOException(
          "algod at "
              + chain.algod().name()
              + " is not on the network of "
              + chainLabel(chain.id()));
    }
    return new Trial(
        chain,
        payer,
        params,
        new BridgeCaller(chain.algod(), chain.apps()).planner(payer.signer()).build(calls, params));
  }

  /** Returns why the calls fail, or empty if they pass. */
  public Optional<String> refusal() throws IOException {
    return plan instanceof Plan.Failed(String reason)
        ? Optional.of(chain.apps().explain(chain.algod(), reason))
        : Optional.empty();
  }

  /** Returns the group's fee in microALGO, and fails if the calls do. */
  public long fee() throws IOException {
    return plan.orThrow().fee();
  }

  /**
   * Returns whether the calls pass, but need a higher fee than the given number of plain
   * transactions. A congested pool's surcharge does not count.
   */
  public boolean exceeds(long transactions) {
    return plan instanceof Plan.Ready ready && ready.usageFee() > transactions * params.minFee();
  }

  /** Returns the simulated group, or fails with the reason why the calls fail. */
  public AlgorandGroup group() throws IOException {
    Optional<String> refusal = refusal();
    if (refusal.isPresent()) {
      throw new AlgodException.Rejected(refusal.get());
    }
    return payer.simulated(Optional.of(chain.apps()), plan.orThrow());
  }

  /** Returns the applications' events in the result of {@link #group}. */
  public List<AppEvent> eventsIn(AlgorandGroup.Result result) {
    return result.transactions().stream()
        .flatMap(sent -> EventDecoder.events(chain.apps(), sent).stream())
        .toList();
  }
}
