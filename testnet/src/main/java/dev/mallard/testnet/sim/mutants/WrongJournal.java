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

/** Mutants whose journal completes commits too early, drops records or recovers a wrong state. */
final class WrongJournal {
  private WrongJournal() {}

  /** Returns a mutant that wraps each replica's journal with {@code wrong}. */
  static Mutant in(UnaryOperator<Journal> wrong) {
    return Replacing.ports(
        (replica, ports) -> Altered.of(ports, "journal", wrong.apply(ports.journal())));
  }

  /**
   * Returns a mutant that completes a commit before its fsync if the commit contains a write of the
   * given type.
   */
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

  /** Returns a mutant that silently drops writes of the given type. */
  static Mutant without(Class<? extends StoreWrite> kind) {
    return in(sound ->
        new ForwardingJournal(sound) {
          @Override
          public CompletableFuture<Void> commit(List<StoreWrite> writes) {
            return super.commit(writes.stream().filter(write -> !kind.isInstance(write)).toList());
          }
        });
  }

  /** Returns a journal that alters the recovered source state with {@code wrong}. */
  static Journal remembering(Journal sound, UnaryOperator<RecoveredSource> wrong) {
    return new ForwardingJournal(sound) {
      @Override
      public RecoveredSource loadSource(StreamId stream) throws StoreException {
        return wrong.apply(super.loadSource(stream));
      }
    };
  }
}
