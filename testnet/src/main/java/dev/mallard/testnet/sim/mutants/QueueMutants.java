package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.testnet.sim.forward.ForwardingLoop;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;

/**
 * Mutants that remove the size limit of a queue or in-memory collection, so that a replica's memory
 * use is unbounded ([G-4]).
 */
final class QueueMutants {
  private QueueMutants() {}

  /** Returns a mutant whose event loops accept every peer message, however long the queue is. */
  static Mutant unboundedLoopQueue() {
    return Replacing.ports((replica, original) ->
        Altered.of(
            original,
            "loops",
            (StreamLoop.Factory) name -> acceptingAll(original.loops().create(name))));
  }

  private static StreamLoop acceptingAll(StreamLoop original) {
    return new ForwardingLoop(original) {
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
  static Mutant unboundedCopies() {
    return Replacing.receiver((values, held) -> {
      C3bParameters unbounded = Altered.of(values.c3b(), "windowBytes", Long.MAX_VALUE / 2);
      return Replacing.UNMUTATED.receiver(Altered.of(values, "c3b", unbounded), held);
    });
  }

  /** Returns a mutant that keeps attestations for bundles arbitrarily far ahead. */
  static Mutant unboundedAttestations() {
    return Replacing.certifier(values ->
        Altered.of(values, "c3b", Altered.of(values.c3b(), "windowBundles", Integer.MAX_VALUE)));
  }
}
