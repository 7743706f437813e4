package dev.mallard.chain.algorand.internal.plan;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.algod.Simulation;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import java.util.Optional;

/**
 * The result of planning: a transaction group with its references, budget and fee, or the reason
 * why planning failed.
 */
public sealed interface Plan {
  /**
   * Returns the complete group.
   *
   * @throws AlgodException.Rejected with the reason, if there is none
   */
  Ready orThrow() throws AlgodException.Rejected;

  /**
   * A group that passed a simulation under the chain's limits.
   *
   * @param presigned {@code group} with its signatures, unless it was only built
   * @param fee the pooled fee in microALGO
   * @param firstCall the position of the caller's first transaction; the others follow it directly
   */
  record Ready(
      Group group, Optional<SignedGroup> presigned, long fee, int firstCall, Simulation simulation)
      implements Plan {
    /** Returns the group with its signatures. */
    public SignedGroup signed() {
      return presigned.orElseGet(group::sign);
    }

    @Override
    public Ready orThrow() {
      return this;
    }

    /** Returns the price that the group pays to a congested pool, or zero. */
    public long feePerByte() {
      return group.params().feePerByte();
    }

    /** Returns the fee that this group would have without congestion. */
    public long usageFee() {
      long inner =
          simulation.innerTransactions().stream().mapToLong(ExecutedTransaction::feeUsage).sum();
      return Fees.microAlgos(group.feeUsage() + inner, group.params().minFee());
    }
  }

  /** Planning failed, because the calls fail in a simulation or exceed a limit on one group. */
  record Failed(String reason) implements Plan {
    @Override
    public Ready orThrow() throws AlgodException.Rejected {
      throw new AlgodException.Rejected(reason);
    }
  }
}
