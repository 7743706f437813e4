package dev.mallard.testnet.campaign.rpc;

import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The blocks and state that an endpoint lacks because of {@code PRUNING} and {@code HISTORY}
 * faults, and its responses about them. An even fault variant responds as geth does, and an odd one
 * as Besu does.
 *
 * @param faults the faults that affect one request
 */
record Retention(ModelChain chain, List<Fault> faults) {

  /** The number of states that a pruning endpoint keeps. geth keeps 128, and Besu 512. */
  private static final int STATES_KEPT = 64;

  private Optional<Fault> fault(Part part) {
    return faults.stream().filter(fault -> fault.part() == part).findFirst();
  }

  private static boolean isBesu(Fault fault) {
    return fault.variant(2) == 1;
  }

  private static boolean losesNewest(Fault fault) {
    return fault.mode() == Mode.LAG || fault.mode() == Mode.STALL;
  }

  /**
   * Returns the time up to which the endpoint has synced. After losing its newest blocks, it
   * catches up at an even pace until the fault ends.
   */
  long syncedUntil(long nowMillis) {
    return fault(Part.HISTORY)
        .filter(Retention::losesNewest)
        .map(fault ->
            nowMillis
                - fault.amount()
                    * (fault.untilMillis() - nowMillis)
                    / (fault.untilMillis() - fault.fromMillis()))
        .orElse(nowMillis);
  }

  /** Returns whether the endpoint lacks a block, as after a new sync from a snapshot. */
  boolean lacksBlock(long number) {
    return fault(Part.HISTORY)
        .filter(fault -> !losesNewest(fault))
        .filter(fault -> number < chain.heightsAt(fault.fromMillis() - fault.amount()).finalized())
        .isPresent();
  }

  /** Returns whether a log query skips a block, as Besu's does. geth's fails instead. */
  boolean skipsLogs(long number) throws RpcError {
    if (lacksBlock(number) && fault(Part.HISTORY).filter(Retention::isBesu).isEmpty()) {
      throw new RpcError("pruned history unavailable");
    }
    return lacksBlock(number);
  }

  boolean lacksState(long number, long latest) {
    return lacksBlock(number) || (fault(Part.PRUNING).isPresent() && number < latest - STATES_KEPT);
  }

  /** Returns the result of a method that reads state which the endpoint lacks. */
  @Nullable Object withoutState(String method) throws RpcError {
    if (fault(Part.PRUNING).or(() -> fault(Part.HISTORY)).filter(Retention::isBesu).isEmpty()) {
      throw new RpcError("missing trie node");
    }
    return switch (method) {
      case "eth_getTransactionCount" -> "0x0";
      case "eth_call", "eth_estimateGas" -> throw new RpcError("Internal error");
      default -> null;
    };
  }
}
