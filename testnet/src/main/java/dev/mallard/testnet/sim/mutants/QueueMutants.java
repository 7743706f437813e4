package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.StreamReceiver;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.certify.Certifier;
import dev.mallard.certify.Routing;
import dev.mallard.replica.ReplicaPorts;
import dev.mallard.replica.ReplicaValues;
import dev.mallard.replica.StateMachines;
import dev.mallard.replica.StreamLoop;
import dev.mallard.store.RecoveredDestination;
import dev.mallard.testnet.sim.Altered;
import dev.mallard.testnet.sim.LoopBeside;
import dev.mallard.testnet.sim.Mutant;
import dev.mallard.testnet.sim.SimReplica;

/** Queues and tables whose limit was forgotten ([G-4]). */
final class QueueMutants {
  private QueueMutants() {}

  /** Whatever peers send is queued, however much waits. */
  static Mutant endlessInbox() {
    return new Mutant() {
      @Override
      public ReplicaPorts ports(SimReplica replica, ReplicaPorts sound) {
        return Altered.of(
            sound, "loops", (StreamLoop.Factory) name -> takingAll(sound.loops().create(name)));
      }
    };
  }

  private static StreamLoop takingAll(StreamLoop sound) {
    return new LoopBeside(sound) {
      @Override
      public boolean offer(Runnable work, Runnable done) {
        post(() -> {
          work.run();
          done.run();
        });
        return true;
      }
    };
  }

  /** Copies that nobody has verified are kept, however many bytes they have. */
  static Mutant endlessCopies() {
    return of(
        new StateMachines() {
          @Override
          public StreamReceiver receiver(ReplicaValues values, RecoveredDestination held) {
            C3bParameters endless = Altered.of(values.c3b(), "windowBytes", Long.MAX_VALUE / 2);
            return StateMachines.super.receiver(Altered.of(values, "c3b", endless), held);
          }
        });
  }

  /** Attestations are kept, however far ahead their bundle is. */
  static Mutant endlessAttestations() {
    return of(
        new StateMachines() {
          @Override
          public Certifier certifier(ReplicaValues values, long quacked, Routing routing) {
            C3bParameters endless = Altered.of(values.c3b(), "windowBundles", Integer.MAX_VALUE);
            return StateMachines.super.certifier(
                Altered.of(values, "c3b", endless), quacked, routing);
          }
        });
  }

  private static Mutant of(StateMachines machines) {
    return new Mutant() {
      @Override
      public StateMachines machines(SimReplica replica, StateMachines sound) {
        return machines;
      }
    };
  }
}
