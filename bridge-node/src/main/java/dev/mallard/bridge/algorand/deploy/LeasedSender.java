package dev.mallard.bridge.algorand.deploy;

import dev.mallard.bridge.algorand.account.AlgodEndpoint;
import dev.mallard.bridge.algorand.client.AlgorandWallet;
import dev.mallard.bridge.family.model.Step;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.chain.algorand.internal.tx.TransactionParams;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Sends a step's group so that it takes effect once, even if the group of a killed or concurrent
 * run is still in a pool.
 *
 * <p>All groups of a step have the same lease, and expire at the next multiple of 1,000 rounds. Two
 * groups with the same expiry exclude each other by the lease. A group with an earlier expiry is
 * already in a block or has expired when this class checks whether the step is done.
 */
record LeasedSender(AlgodEndpoint node, AlgorandWallet admin) {
  private static final int ATTEMPTS = 10;

  /** Matches the refusals of a group that has a competitor, or has expired. */
  private static final Pattern TEMPORARY =
      Pattern.compile("overlapping lease|already in ledger|txn dead|group expired");

  /** Builds a step's calls from the current state. */
  @FunctionalInterface
  interface Calls {
    List<Transaction> build() throws IOException;
  }

  static TransactionParams aligned(TransactionParams params) {
    int period = TransactionParams.LIFETIME_MAX;
    return params.validFor(period - Math.floorMod(params.firstValid(), period));
  }

  /**
   * Returns when the step is done.
   *
   * @param step a text that is equal in all runs that take this step, from which the lease is
   *     derived
   */
  void complete(String step, Step.Check isDone, GroupPlanner planner, Calls calls)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      // The state must be read after the round.
      TransactionParams params = aligned(node.params());
      if (isDone.holds()) {
        return;
      }
      List<Transaction> group = new ArrayList<>(calls.build());
      group.set(0, group.getFirst().withLease(Sha512t256.hash("Mallard deploy " + step)));
      try {
        admin.send(planner.build(group, params).orThrow());
        return;
      } catch (AlgodException.Rejected refused) {
        if (isDone.holds()) {
          return;
        }
        if (attempt == ATTEMPTS
            || !TEMPORARY.matcher(String.valueOf(refused.getMessage())).find()) {
          throw refused;
        }
        node.algod().waitForBlockAfter(params.firstValid());
      } catch (AlgodException.NotFound lost) {
        if (attempt == ATTEMPTS) {
          throw lost;
        }
      }
    }
  }
}
