package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.replica.StreamLoop;
import dev.mallard.testnet.sim.forward.ForwardingLoop;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;

/** Queues and tables whose limit was forgotten ([G-4]). */
final class QueueMutants {
  private QueueMutants() {}

  /** Whatever peers send is queued, however much waits. */
  static Mutant endlessInbox() {
    return Replacing.ports((replica, sound) ->
        Altered.of(
            sound, "loops", (StreamLoop.Factory) name -> takingAll(sound.loops().create(name))));
  }

  private static StreamLoop takingAll(StreamLoop sound) {
    return new ForwardingLoop(sound) {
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
    return Replacing.receiver((values, held) -> {
      C3bParameters endless = Altered.of(values.c3b(), "windowBytes", Long.MAX_VALUE / 2);
      return Replacing.SOUND.receiver(Altered.of(values, "c3b", endless), held);
    });
  }

  /** Attestations are kept, however far ahead their bundle is. */
  static Mutant endlessAttestations() {
    return Replacing.certifier(values ->
        Altered.of(values, "c3b", Altered.of(values.c3b(), "windowBundles", Integer.MAX_VALUE)));
  }
}
