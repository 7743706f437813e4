package dev.mallard.testnet.sim;

import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A mutant journal that reports a write as durable before it is. */
final class EarlyJournal extends ForwardingJournal {
  static final Mutant MUTANT =
      new Mutant() {
        @Override
        public ReplicaPorts ports(SimReplica replica, ReplicaPorts original) {
          return Altered.of(original, "journal", new EarlyJournal(original.journal()));
        }
      };

  private EarlyJournal(Journal disk) {
    super(disk);
  }

  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    CompletableFuture<Void> _ = super.commit(writes);
    return CompletableFuture.completedFuture(null);
  }
}
