package dev.mallard.node;

import dev.mallard.replica.CheckpointSync;
import dev.mallard.stake.StreamId;
import dev.mallard.status.NodeStatus.Health;
import java.util.Optional;

/** Health checks for state and logs that the streams with one chain cannot read. Any thread. */
final class PruningHealth {
  static final String STATE_REMEDY =
      "wait for finality to catch up, or add an RPC that keeps the finalized block's state to chain.rpc-urls";

  private final StreamId outgoing;
  private final Optional<CheckpointSync> checkpoints;
  private final LastingFault missingState = new LastingFault();

  PruningHealth(StreamId outgoing, Optional<CheckpointSync> checkpoints) {
    this.outgoing = outgoing;
    this.checkpoints = checkpoints;
  }

  /** The finalized Inbox was read. */
  void onFinalizedState() {
    missingState.onSuccess();
  }

  /** The finalized Inbox could not be read. */
  void onMissingState(String problem, long nowMillis) {
    missingState.onFailure(problem, nowMillis);
  }

  /** Whether the last attempts to read state and logs succeeded. */
  boolean isReading() {
    return missingState.last().isEmpty() && checkpoints.flatMap(CheckpointSync::problem).isEmpty();
  }

  /** Empty while nothing has been missing for long. */
  Optional<Health> row(long nowMillis) {
    String state = missingState.lasting(nowMillis).orElse("");
    if (!state.isEmpty()) {

      return Optional.of(
          bad(
              "the finalized block's state is unreadable, so this node delivers but signs no new bundle: "
                  + state,
              STATE_REMEDY));
    }
    return checkpoints
        .filter(sync -> sync.stalledMillis() >= LastingFault.MILLIS_MIN)
        .flatMap(CheckpointSync::problem)
        .map(problem ->
            bad(
                problem,
                "add an RPC that still has these logs to chain.rpc-urls, or have an up-to-date node of chain "
                    + outgoing.destination()
                    + " connect (see /v1/peers); keep the data folder"));
  }

  private Health bad(String detail, String remedy) {
    return Health.failing("history " + outgoing, detail, remedy);
  }
}
