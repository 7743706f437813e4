package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.chain.Outcome;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.TransferState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tracks the transfers sent so far and their states, as read from the chains. */
public final class TransferTracker {
  private final TokenBridgeClient chains;
  private final List<DemoTransfer> transfers = new ArrayList<>();
  private Map<String, TransferState> states = Map.of();

  public TransferTracker(TokenBridgeClient chains) {
    this.chains = chains;
  }

  /** Records a transfer that a block has included. */
  public void onSent(DemoTransfer transfer) {
    transfers.add(transfer);
  }

  /** Returns all transfers so far, in the order in which they were sent. */
  public List<DemoTransfer> transfers() {
    return List.copyOf(transfers);
  }

  /** Reads the current states of the transfers from the chains. */
  public void refresh() throws IOException {
    Map<String, TransferState> now = new HashMap<>();
    for (StreamId stream : chains.streams()) {
      Set<Long> refunded = chains.refunded(stream);
      for (StreamEvidence.Execution execution : chains.executions(stream)) {
        now.put(stream + "-" + execution.index(), state(execution, refunded));
      }
    }
    states = now;
  }

  private static TransferState state(StreamEvidence.Execution execution, Set<Long> refunded) {
    if (execution.outcome() == Outcome.EXECUTED) {
      return TransferState.EXECUTED;
    }
    return refunded.contains(execution.index()) ? TransferState.REFUNDED : TransferState.REFUND_DUE;
  }

  /** Returns a transfer's state as of the last refresh. */
  public TransferState state(DemoTransfer transfer) {
    return states.getOrDefault(transfer.id(), TransferState.SENT);
  }

  /** Returns whether every transfer had reached a final state at the last refresh. */
  public boolean isSettled() {
    return transfers.stream().allMatch(transfer -> state(transfer).isSettled());
  }

  /** Returns the number of transfers in the given state as of the last refresh. */
  public long count(TransferState state) {
    return transfers.stream().filter(transfer -> state(transfer) == state).count();
  }
}
