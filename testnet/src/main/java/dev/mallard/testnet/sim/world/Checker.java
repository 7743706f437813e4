package dev.mallard.testnet.sim.world;

import dev.mallard.chain.Delivery;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Violation;
import java.util.List;

/**
 * Observes a run and throws a {@link Violation} if one of the protocol clauses that it checks does
 * not hold.
 */
public interface Checker {
  /** Called when an honest replica sends a message. */
  default void onSend(SimReplica from, int to, PeerMessage message) {}

  /** Called when a message reaches an honest replica. */
  default void onArrival(int from, SimReplica to, PeerMessage message) {}

  /**
   * Called when an honest replica's commit is durable. By default, it calls {@code onDurable} for
   * each write.
   */
  default void onCommit(SimReplica replica, List<StoreWrite> writes) {
    writes.forEach(write -> onDurable(replica, write));
  }

  /** Called for each write of an honest replica's durable commit. */
  default void onDurable(SimReplica replica, StoreWrite write) {}

  /** Called when an honest replica starts, with the state recovered from its disk. */
  default void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {}

  /** Called when the chain accepts an honest replica's delivery transaction into its pool. */
  default void onSubmitted(SimReplica replica, Delivery delivery) {}

  /** Called after each task or tick that an honest replica's event loop runs. */
  default void onStep(SimReplica replica, BridgeReplica running) {}

  /** Called when an honest replica's event loop halts permanently. */
  default void onHalt(SimReplica replica, Throwable cause) {}

  /** Called at the end of the run, after all messages have been delivered. */
  default void onEnd() {}
}
