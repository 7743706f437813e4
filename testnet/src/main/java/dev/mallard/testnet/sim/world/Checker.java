package dev.mallard.testnet.sim.world;

import dev.mallard.chain.Delivery;
import dev.mallard.replica.BridgeReplica;
import dev.mallard.store.journal.RecoveredDestination;
import dev.mallard.store.journal.RecoveredSource;
import dev.mallard.store.journal.StoreWrite;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.wire.PeerMessage;
import java.util.List;

/** Watches a run for breaches of one or a few clauses; throws {@link Violation}. */
public interface Checker {
  /** An honest replica sends. */
  default void onSend(SimReplica from, int to, PeerMessage message) {}

  /** A message reached an honest replica. */
  default void onArrival(int from, SimReplica to, PeerMessage message) {}

  /** An honest replica's commit is durable. */
  default void onCommit(SimReplica replica, List<StoreWrite> writes) {
    writes.forEach(write -> onDurable(replica, write));
  }

  /** One write of such a commit. */
  default void onDurable(SimReplica replica, StoreWrite write) {}

  /** An honest replica starts with what its disk remembers. */
  default void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {}

  /** The chain took a transaction of an honest replica. */
  default void onSubmitted(SimReplica replica, Delivery delivery) {}

  /** A loop of an honest replica has made a step. */
  default void onStep(SimReplica replica, BridgeReplica running) {}

  /** A loop of an honest replica stopped permanently. */
  default void onHalt(SimReplica replica, Throwable cause) {}

  /** Everything that is owed has happened. */
  default void onEnd() {}
}
