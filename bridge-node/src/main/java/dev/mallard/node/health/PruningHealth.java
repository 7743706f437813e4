package dev.mallard.node.health;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.node.link.CheckpointSync;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/**
 * A health check that fails when the local chain node has pruned contract state or logs that the
 * streams to and from one remote chain need. Thread-safe.
 */
public final class PruningHealth {
  private static final String STATE_ADVICE =
      "wait for finality to catch up, or add an RPC that keeps the finalized block's state to ";

  /** The remedy for missing state on an EVM chain. */
  public static final String STATE_REMEDY = STATE_ADVICE + ChainTraits.DEFAULT.rpcKey();

  private final StreamId outgoing;
  private final String rpcKey;
  private final Optional<CheckpointSync> checkpoints;
  private final LastingFault missingState = new LastingFault();

  PruningHealth(StreamId outgoing, Optional<CheckpointSync> checkpoints, String rpcKey) {
    this.outgoing = outgoing;
    this.rpcKey = rpcKey;
    this.checkpoints = checkpoints;
  }

  /** Records that the Inbox's state was read at the finalized block. */
  void onFinalizedState() {
    missingState.onSuccess();
  }

  /** Records that the Inbox's state could not be read at the finalized block. */
  void onMissingState(String problem, long nowMillis) {
    missingState.onFailure(problem, nowMillis);
  }

  /**
   * Returns whether the node can read the local chain's history. False if the Inbox's finalized
   * state was missing at the last attempt, or if {@link CheckpointSync} reports repeated failures
   * to read the Outbox.
   */
  boolean isReading() {
    return missingState.last().isEmpty() && checkpoints.flatMap(CheckpointSync::problem).isEmpty();
  }

  /**
   * Returns a failing check if reads of the local chain's finalized state or of the Outbox's logs
   * have failed repeatedly for at least {@link LastingFault#MILLIS_MIN}, and otherwise empty.
   */
  Optional<Health> check(long nowMillis) {
    String state = missingState.lasting(nowMillis).orElse("");
    if (!state.isEmpty()) {

      return Optional.of(
          failing(
              "the finalized block's state is unreadable, so this node delivers but signs no new"
                  + " bundle: "
                  + state,
              STATE_ADVICE + rpcKey));
    }
    return checkpoints
        .filter(sync -> sync.stalledMillis() >= LastingFault.MILLIS_MIN)
        .flatMap(CheckpointSync::problem)
        .map(problem ->
            failing(
                problem,
                "add an archival node that still has these entries to "
                    + rpcKey
                    + ", or have an up-to-date node"
                    + " of "
                    + chainLabel(outgoing.destination())
                    + " connect (see /v1/peers); keep the data folder"));
  }

  private Health failing(String detail, String remedy) {
    return HealthCode.HISTORY.of(outgoing).failing(detail, remedy);
  }
}
