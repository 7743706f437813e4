package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.replica.StreamLoop;
import dev.mallard.testnet.sim.forward.ForwardingLoop;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;

/** Mutants that remove the bound of a queue or table ([G-4]). */
final class QueueMutants {
  private QueueMutants() {}

  /** Returns a mutant whose loops accept every peer message, however long the queue is. */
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

  /** Returns a mutant that keeps unverified bundle copies without a byte limit. */
  static Mutant endlessCopies() {
    return Replacing.receiver((values, held) -> {
      C3bParameters endless = Altered.of(values.c3b(), "windowBytes", Long.MAX_VALUE / 2);
      return Replacing.SOUND.receiver(Altered.of(values, "c3b", endless), held);
    });
  }

  /** Returns a mutant that keeps attestations for bundles arbitrarily far ahead. */
  static Mutant endlessAttestations() {
    return Replacing.certifier(values ->
        Altered.of(values, "c3b", Altered.of(values.c3b(), "windowBundles", Integer.MAX_VALUE)));
  }
}
