package dev.mallard.testnet.sim.world;

import dev.mallard.store.journal.Journal;
import dev.mallard.store.journal.StoreWrite;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Tells the checkers what is durable, before the replica hears of it. */
final class WatchedJournal extends ForwardingJournal {
  private final Pair pair;
  private final SimReplica replica;

  WatchedJournal(Pair pair, SimReplica replica, Journal disk) {
    super(disk);
    this.pair = pair;
    this.replica = replica;
  }

  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    return super.commit(writes)
        .thenRun(() -> pair.checkers().tell(each -> each.onDurable(replica, writes)));
  }
}
