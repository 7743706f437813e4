package dev.mallard.testnet.sim.mutants;

import dev.mallard.chain.ChainConnector;
import dev.mallard.picsou.internal.c3b.StreamReceiver;
import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.certify.Certifier;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryPlan;
import dev.mallard.picsou.internal.deliver.DeliveryTurns;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimNode;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Factory methods for mutants that replace one component of a node. */
final class Replacing {
  /** The unmutated state machines. */
  static final StateMachines UNMUTATED = new StateMachines() {};

  private Replacing() {}

  /**
   * Maps an arriving message to the message that the replica actually gets, or to null to drop it.
   */
  interface Arrival {
    @Nullable PeerMessage intercept(SimReplica to, int from, PeerMessage message);
  }

  /** Returns a mutant that {@code factory} creates for each run, so that runs share no state. */
  static Mutant perRun(Supplier<Mutant> factory) {
    return new Mutant() {
      @Override
      public Mutant forRun() {
        return factory.get();
      }
    };
  }

  static Mutant arrival(Arrival replacement) {
    return new Mutant() {
      @Override
      public @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
        return replacement.intercept(to, from, message);
      }
    };
  }

  static Mutant ports(BiFunction<SimReplica, ReplicaPorts, ReplicaPorts> replacement) {
    return new Mutant() {
      @Override
      public ReplicaPorts ports(SimReplica replica, ReplicaPorts original) {
        return replacement.apply(replica, original);
      }
    };
  }

  static Mutant transport(BiFunction<SimReplica, PeerTransport, PeerTransport> replacement) {
    return ports((replica, original) ->
        Altered.of(original, "peers", replacement.apply(replica, original.peers())));
  }

  static Mutant chain(BiFunction<SimNode, ChainConnector, ChainConnector> replacement) {
    return new Mutant() {
      @Override
      public ChainConnector chain(SimNode node, ChainConnector original) {
        return replacement.apply(node, original);
      }
    };
  }

  static Mutant machines(StateMachines replacement) {
    return new Mutant() {
      @Override
      public StateMachines machines(SimReplica replica, StateMachines original) {
        return replacement;
      }
    };
  }

  static Mutant sender(BiFunction<ReplicaValues, Long, StreamSender> replacement) {
    return machines(
        new StateMachines() {
          @Override
          public StreamSender sender(ReplicaValues values, long quacked) {
            return replacement.apply(values, quacked);
          }
        });
  }

  static Mutant receiver(
      BiFunction<ReplicaValues, RecoveredDestination, StreamReceiver> replacement) {
    return machines(
        new StateMachines() {
          @Override
          public StreamReceiver receiver(ReplicaValues values, RecoveredDestination held) {
            return replacement.apply(values, held);
          }
        });
  }

  /**
   * Returns a mutant that builds each replica's {@link Certifier} from the configuration that
   * {@code replacement} returns.
   */
  static Mutant certifier(UnaryOperator<ReplicaValues> replacement) {
    return machines(
        new StateMachines() {
          @Override
          public Certifier certifier(ReplicaValues values, long quacked, Routing routing) {
            return UNMUTATED.certifier(replacement.apply(values), quacked, routing);
          }
        });
  }

  /**
   * Returns a mutant that assigns delivery turns to replicas with the {@link DeliveryTurns} that
   * {@code replacement} creates.
   */
  static Mutant turns(Function<ReplicaValues, DeliveryTurns> replacement) {
    return machines(
        new StateMachines() {
          @Override
          public DeliveryPlan plan(ReplicaValues values, long held, long highest) {
            ReplicaId self = values.topology().self();
            return new DeliveryPlan(
                replacement.apply(values), values.delivery(), self, held, highest);
          }
        });
  }
}
