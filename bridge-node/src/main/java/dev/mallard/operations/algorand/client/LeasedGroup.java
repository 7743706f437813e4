package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Plans a step's group so that it takes effect once, even if the group of a killed or concurrent
 * run is still in a pool.
 *
 * <p>All groups of a step have the same Algorand lease, and expire at the next multiple of 1,000
 * rounds. Two groups with the same expiry exclude each other by the lease. A group with an earlier
 * expiry is already in a block or has expired when this class checks whether the step is done.
 *
 * @param apps the applications that the group calls; empty if it creates one
 */
public record LeasedGroup(AlgodEndpoint node, AlgorandWallet admin, Optional<BridgeApps> apps) {
  private static final int ATTEMPTS = 10;

  /**
   * Matches algod's refusals of a group that has expired, or whose step another group has already
   * taken or is taking.
   */
  private static final Pattern TEMPORARY =
      Pattern.compile("overlapping lease|already in ledger|txn dead|group expired");

  /** Builds a step's calls from the current state. */
  @FunctionalInterface
  public interface Calls {
    List<Transaction> build() throws IOException;
  }

  /** Returns parameters that expire at the next multiple of 1,000 rounds. */
  public static TransactionParams aligned(TransactionParams params) {
    int period = TransactionParams.LIFETIME_MAX;
    return params.validFor(period - Math.floorMod(params.firstValid(), period));
  }

  /**
   * Returns the work that sends the step's group, and tries again after a conflict, until the step
   * is done.
   *
   * @param step a text that is equal in all runs that take this step, from which the lease is
   *     derived
   */
  public Work complete(String step, Step.Check isDone, Calls calls) throws IOException {
    return attempt(1, step, isDone, calls)
        .orElse(failure -> {
          throw apps.isPresent() && failure instanceof AlgodException.Rejected
              ? new AlgodException.Rejected(
                  apps.get().explain(node.algod(), String.valueOf(failure.getMessage())))
              : failure;
        });
  }

  private Work attempt(int attempt, String step, Step.Check isDone, Calls calls)
      throws IOException {
    // Read the round before `isDone`, so that the check sees the effect of every group that expired
    // before this round.
    TransactionParams params = aligned(node.params());
    if (isDone.holds()) {
      return Work.none();
    }
    List<Transaction> group = new ArrayList<>(calls.build());
    group.set(0, group.getFirst().withLease("Mallard deploy " + step));
    return Work.later(() ->
            admin.simulated(Optional.empty(), admin.planner(apps).build(group, params).orThrow()))
        .orElse(failure -> {
          boolean isRefused = failure instanceof AlgodException.Rejected;
          if (isRefused && isDone.holds()) {
            return Work.none();
          }
          boolean isTemporary =
              isRefused
                  ? TEMPORARY.matcher(String.valueOf(failure.getMessage())).find()
                  : failure instanceof AlgodException.NotFound;
          if (!isTemporary || attempt == ATTEMPTS) {
            throw failure;
          }
          if (isRefused) {
            node.algod().waitForBlockAfter(params.firstValid());
          }
          return attempt(attempt + 1, step, isDone, calls);
        });
  }
}
