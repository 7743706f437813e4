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
 * A deliberate bug that the simulator must detect. A mutant replaces the values, ports, state
 * machines or other components that honest nodes get. The default methods change nothing.
 */
public interface Mutant {
  /** The unmutated code. */
  Mutant NONE = new Mutant() {};

  /** Returns the configuration values that a replica gets instead of {@code sound}. */
  default ReplicaValues values(SimReplica replica, ReplicaValues sound) {
    return sound;
  }

  /** Returns the ports that a replica gets instead of {@code sound}. */
  default ReplicaPorts ports(SimReplica replica, ReplicaPorts sound) {
    return sound;
  }

  /** Returns the state machines that a replica gets instead of {@code sound}. */
  default StateMachines machines(SimReplica replica, StateMachines sound) {
    return sound;
  }

  /** Returns the message that a replica gets instead of an arriving message, or null to drop it. */
  default @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
    return message;
  }

  /** Returns the contract logic that the chains run instead of {@code sound}. */
  default ContractLogic contracts(ContractLogic sound) {
    return sound;
  }

  /** Returns the chain connector that a node gets instead of {@code sound}. */
  default ChainConnector chain(SimNode node, ChainConnector sound) {
    return sound;
  }

  /** Returns the replica to which a node attributes a message that {@code from} sent. */
  default ReplicaId speaker(SimNode node, ReplicaId from, PeerMessage message) {
    return from;
  }
}
