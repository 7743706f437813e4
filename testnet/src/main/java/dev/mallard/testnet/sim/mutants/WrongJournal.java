package dev.mallard.testnet.sim.mutants;

import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.Journal;
import dev.mallard.store.journal.RecoveredSource;
import dev.mallard.store.journal.StoreWrite;
import dev.mallard.store.kv.StoreException;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** A journal that answers too early, loses records, or remembers wrongly. */
final class WrongJournal {
  private WrongJournal() {}

  /** The mutant that hands it to replicas. */
  static Mutant in(UnaryOperator<Journal> wrong) {
    return Replacing.ports(
        (replica, ports) -> Altered.of(ports, "journal", wrong.apply(ports.journal())));
  }

  /** Says "durable" before the fsync for commits that hold such a write. */
  static Mutant early(Class<? extends StoreWrite> kind) {
    return in(sound ->
        new ForwardingJournal(sound) {
          @Override
          public CompletableFuture<Void> commit(List<StoreWrite> writes) {
            CompletableFuture<Void> real = super.commit(writes);
            return writes.stream().anyMatch(kind::isInstance)
                ? CompletableFuture.completedFuture(null)
                : real;
          }
        });
  }

  /** Writes all but some records. */
  static Mutant without(Class<? extends StoreWrite> kind) {
    return in(sound ->
        new ForwardingJournal(sound) {
          @Override
          public CompletableFuture<Void> commit(List<StoreWrite> writes) {
            return super.commit(writes.stream().filter(write -> !kind.isInstance(write)).toList());
          }
        });
  }

  /** Reads back something else of the source side. */
  static Journal remembering(Journal sound, UnaryOperator<RecoveredSource> wrong) {
    return new ForwardingJournal(sound) {
      @Override
      public RecoveredSource loadSource(StreamId stream) throws StoreException {
        return wrong.apply(super.loadSource(stream));
      }
    };
  }
}
