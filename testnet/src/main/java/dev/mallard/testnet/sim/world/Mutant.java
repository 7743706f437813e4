package dev.mallard.testnet.sim.world;

import dev.mallard.chain.ChainConnector;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.testnet.sim.chain.ContractLogic;
import org.jspecify.annotations.Nullable;

/**
 * A deliberate bug that the simulator must detect. A mutant replaces the configuration values, I/O
 * interfaces, state machines or other components that honest nodes get. The default methods change
 * nothing.
 */
public interface Mutant {
  /** The unmutated code. */
  Mutant NONE = new Mutant() {};

  /**
   * Returns the instance that one run uses. A mutant with mutable state must return a new instance,
   * so that no run depends on an earlier one.
   */
  default Mutant forRun() {
    return this;
  }

  /** Returns the configuration values that a replica gets instead of {@code original}. */
  default ReplicaValues values(SimReplica replica, ReplicaValues original) {
    return original;
  }

  /**
   * Returns the interfaces to the chain, disk, peers and threads that a replica gets instead of
   * {@code original}.
   */
  default ReplicaPorts ports(SimReplica replica, ReplicaPorts original) {
    return original;
  }

  /** Returns the state machines that a replica gets instead of {@code original}. */
  default StateMachines machines(SimReplica replica, StateMachines original) {
    return original;
  }

  /** Returns the message that a replica gets instead of an arriving message, or null to drop it. */
  default @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
    return message;
  }

  /** Returns the contract logic that the chains run instead of {@code original}. */
  default ContractLogic contracts(ContractLogic original) {
    return original;
  }

  /** Returns the chain connector that a node gets instead of {@code original}. */
  default ChainConnector chain(SimNode node, ChainConnector original) {
    return original;
  }

  /** Returns the replica to which a node attributes a message that {@code from} sent. */
  default ReplicaId apparentSender(SimNode node, ReplicaId from, PeerMessage message) {
    return from;
  }
}
