package dev.mallard.testnet.sim.world;

import dev.mallard.chain.ChainConnector;
import dev.mallard.replica.ReplicaPorts;
import dev.mallard.replica.ReplicaValues;
import dev.mallard.replica.StateMachines;
import dev.mallard.stake.ReplicaId;
import dev.mallard.testnet.sim.chain.ContractLogic;
import dev.mallard.wire.PeerMessage;
import org.jspecify.annotations.Nullable;

/**
 * What to hand to replicas instead of what a node gets: other values, ports or machines. The sound
 * one changes nothing; the others are mutants that a run must find.
 */
public interface Mutant {
  /** The unmutated code. */
  Mutant NONE = new Mutant() {};

  /** Other values. */
  default ReplicaValues values(SimReplica replica, ReplicaValues sound) {
    return sound;
  }

  /** Other ports. */
  default ReplicaPorts ports(SimReplica replica, ReplicaPorts sound) {
    return sound;
  }

  /** Other state machines. */
  default StateMachines machines(SimReplica replica, StateMachines sound) {
    return sound;
  }

  /** What arrives, changed; null for nothing. */
  default @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
    return message;
  }

  /** Other contracts. */
  default ContractLogic contracts(ContractLogic sound) {
    return sound;
  }

  /** Another way to the chain. */
  default ChainConnector chain(SimNode node, ChainConnector sound) {
    return sound;
  }

  /** Whom a node takes for the one who says something. */
  default ReplicaId speaker(SimNode node, ReplicaId from, PeerMessage message) {
    return from;
  }
}
