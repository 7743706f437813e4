package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.StreamReceiver;
import dev.mallard.c3b.StreamSender;
import dev.mallard.certify.Certifier;
import dev.mallard.certify.Routing;
import dev.mallard.chain.ChainConnector;
import dev.mallard.deliver.DeliveryPlan;
import dev.mallard.deliver.DeliveryTurns;
import dev.mallard.net.PeerTransport;
import dev.mallard.replica.ReplicaPorts;
import dev.mallard.replica.ReplicaValues;
import dev.mallard.replica.StateMachines;
import dev.mallard.stake.ReplicaId;
import dev.mallard.store.journal.RecoveredDestination;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimNode;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.wire.PeerMessage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Factory methods for mutants that replace one component of a node. */
final class Replacing {
  /** The unmutated state machines. */
  static final StateMachines SOUND = new StateMachines() {};

  private Replacing() {}

  /**
   * Maps an arriving message to the message that the replica actually gets, or to null to drop it.
   */
  interface Arrival {
    @Nullable PeerMessage of(SimReplica to, int from, PeerMessage message);
  }

  static Mutant arrival(Arrival wrong) {
    return new Mutant() {
      @Override
      public @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
        return wrong.of(to, from, message);
      }
    };
  }

  static Mutant ports(BiFunction<SimReplica, ReplicaPorts, ReplicaPorts> wrong) {
    return new Mutant() {
      @Override
      public ReplicaPorts ports(SimReplica replica, ReplicaPorts sound) {
        return wrong.apply(replica, sound);
      }
    };
  }

  static Mutant transport(BiFunction<SimReplica, PeerTransport, PeerTransport> wrong) {
    return ports(
        (replica, sound) -> Altered.of(sound, "peers", wrong.apply(replica, sound.peers())));
  }

  static Mutant chain(BiFunction<SimNode, ChainConnector, ChainConnector> wrong) {
    return new Mutant() {
      @Override
      public ChainConnector chain(SimNode node, ChainConnector sound) {
        return wrong.apply(node, sound);
      }
    };
  }

  static Mutant machines(StateMachines wrong) {
    return new Mutant() {
      @Override
      public StateMachines machines(SimReplica replica, StateMachines sound) {
        return wrong;
      }
    };
  }

  static Mutant sender(BiFunction<ReplicaValues, Long, StreamSender> wrong) {
    return machines(
        new StateMachines() {
          @Override
          public StreamSender sender(ReplicaValues values, long quacked) {
            return wrong.apply(values, quacked);
          }
        });
  }

  static Mutant receiver(BiFunction<ReplicaValues, RecoveredDestination, StreamReceiver> wrong) {
    return machines(
        new StateMachines() {
          @Override
          public StreamReceiver receiver(ReplicaValues values, RecoveredDestination held) {
            return wrong.apply(values, held);
          }
        });
  }

  /** Returns a mutant that builds the certifier from altered values. */
  static Mutant certifier(UnaryOperator<ReplicaValues> wrong) {
    return machines(
        new StateMachines() {
          @Override
          public Certifier certifier(ReplicaValues values, long quacked, Routing routing) {
            return SOUND.certifier(wrong.apply(values), quacked, routing);
          }
        });
  }

  /** Returns a mutant that submits deliveries according to the given turns. */
  static Mutant turns(Function<ReplicaValues, DeliveryTurns> wrong) {
    return machines(
        new StateMachines() {
          @Override
          public DeliveryPlan plan(ReplicaValues values, long held, long highest) {
            ReplicaId self = values.topology().self();
            return new DeliveryPlan(wrong.apply(values), values.delivery(), self, held, highest);
          }
        });
  }
}
