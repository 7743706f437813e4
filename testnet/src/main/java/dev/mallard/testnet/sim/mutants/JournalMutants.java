package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Mutants whose journal completes commits too early, drops records or recovers a wrong state. */
final class JournalMutants {
  private JournalMutants() {}

  /** Returns a mutant that wraps each replica's journal with {@code mutation}. */
  static Mutant wrapping(UnaryOperator<Journal> mutation) {
    return Replacing.ports(
        (replica, ports) -> Altered.of(ports, "journal", mutation.apply(ports.journal())));
  }

  /**
   * Returns a mutant that completes a commit before its fsync if the commit contains a write of the
   * given type.
   */
  static Mutant completingEarly(Class<? extends StoreWrite> kind) {
    return wrapping(original ->
        new ForwardingJournal(original) {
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
    return wrapping(original ->
        new ForwardingJournal(original) {
          @Override
          public CompletableFuture<Void> commit(List<StoreWrite> writes) {
            return super.commit(writes.stream().filter(write -> !kind.isInstance(write)).toList());
          }
        });
  }

  /** Returns a journal that alters the recovered source state with {@code mutation}. */
  static Journal withAlteredRecovery(Journal original, UnaryOperator<RecoveredSource> mutation) {
    return new ForwardingJournal(original) {
      @Override
      public RecoveredSource loadSource(StreamId stream) throws StoreException {
        return mutation.apply(super.loadSource(stream));
      }
    };
  }

  static RecoveredSource withoutAccumulator(RecoveredSource original) {
    return Altered.of(
        original, "cursor", original.cursor().map(read -> Altered.of(read, "acc", Hash32.ZERO)));
  }

  static RecoveredSource aheadByOne(RecoveredSource original) {
    long last = original.lastSequence() == 0 ? 0 : original.lastSequence() + 1;
    return Altered.of(original, "lastSequence", last);
  }

  static RecoveredSource withoutOutbound(RecoveredSource original) {
    return Altered.of(original, Map.of("acks", Map.of(), "outbound", List.of()));
  }
}
