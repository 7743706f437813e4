package dev.mallard.testnet.bench.contender;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.JournalFolder;
import dev.mallard.picsou.internal.journal.RocksJournal;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.bench.cluster.Clusters;
import dev.mallard.testnet.bench.cluster.Replica;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * A destination replica of the all-to-all baseline protocol that tolerates Byzantine senders and a
 * loss of power. It accepts a batch once senders with more than r stake have sent the same bytes,
 * and delivers it after one synced write. Senders keep their order, so batches are accepted in
 * order.
 */
final class MatchingReceiver implements Replica.Receiver, AutoCloseable {
  private final Replica replica;
  private final StakeTable senders;
  private final ExecutorService worker;
  private final Consumer<Throwable> onFailure;
  private final RocksJournal journal;
  private final Map<Long, List<Copy>> unmatched = new HashMap<>();
  private long accepted;

  /**
   * One sender's copy of a batch. The network stops reading from a sender while too many of its
   * copies have not been released.
   */
  private record Copy(ReplicaId sender, OfferedBundle bundle, Runnable processed) {
    Bytes body() {
      return bundle.body().encoded();
    }

    void release() {
      PooledBytes.release(body());
      processed.run();
    }
  }

  /** Opens the replica's journal in a new folder. The caller closes the single-threaded worker. */
  MatchingReceiver(
      Replica replica,
      StakeTable senders,
      Path folder,
      ExecutorService worker,
      Consumer<Throwable> onFailure)
      throws StoreException {
    this.replica = replica;
    this.senders = senders;
    this.worker = worker;
    this.onFailure = onFailure;
    StoreLimits limits = Clusters.MEMORY.store();
    StoreIdentity identity =
        new StoreIdentity(replica.id().rsm(), replica.id().key(), List.of(Clusters.STREAM));
    JournalFolder store = new JournalFolder(folder, identity, limits, JournalColumns.FAMILIES);
    store.createIfAbsent();
    StoreDatabase database = store.open();
    this.journal = new RocksJournal(database, database, identity, limits);
    journal.start();
  }

  @Override
  public void onMessages(ReplicaId from, List<PeerMessage> messages, Runnable processed) {
    AtomicInteger left = new AtomicInteger(messages.size() + 1);
    Runnable done =
        () -> {
          if (left.decrementAndGet() == 0) {
            processed.run();
          }
        };
    for (PeerMessage message : messages) {
      if (message instanceof PeerMessage.BundleMessage sent) {
        worker.execute(() -> onCopy(new Copy(from, sent.bundle(), done)));
      } else {
        done.run();
      }
    }
    done.run();
  }

  private void onCopy(Copy copy) {
    long batch = copy.bundle().header().sequence();
    if (batch <= accepted) {
      copy.release();
      return;
    }
    List<Copy> others = unmatched.computeIfAbsent(batch, _ -> new ArrayList<>());
    if (others.stream().anyMatch(other -> other.sender().equals(copy.sender()))) {
      copy.release();
      return;
    }
    Stake matching =
        others.stream()
            .filter(other -> isEqual(other.body(), copy.body()))
            .map(this::stake)
            .reduce(stake(copy), Stake::plus);
    if (matching.compareTo(senders.faultModel().r()) <= 0) {
      others.add(copy);
      return;
    }
    accepted = batch;
    unmatched.remove(batch);
    others.forEach(Copy::release);
    store(copy);
  }

  private Stake stake(Copy copy) {
    return senders.stakeOf(senders.indexOf(copy.sender()).orElseThrow());
  }

  private static boolean isEqual(Bytes one, Bytes other) {
    return PooledBytes.read(
        one,
        (left, at, length) ->
            PooledBytes.read(
                other,
                (right, from, size) ->
                    Arrays.equals(left, at, at + length, right, from, from + size)));
  }

  /**
   * Writes a batch to the journal, and then delivers it. The write also deletes the batches that
   * were already delivered, because in this protocol no peer ever fetches them.
   */
  private void store(Copy copy) {
    OfferedBundle offered = copy.bundle();
    CertifiedBundle bundle = new CertifiedBundle(offered.header(), offered.body(), offered.proof());
    CompletableFuture<Void> _ =
        journal
            .commit(
                List.of(
                    new StoreWrite.Inbound(bundle),
                    new StoreWrite.InboundDropped(Clusters.STREAM, replica.sink().last())))
            .thenRunAsync(
                () -> {
                  replica.sink().accept(bundle.sequence(), copy.body());
                  copy.release();
                },
                worker)
            .whenComplete((_, failure) -> {
              if (failure != null) {
                onFailure.accept(failure);
              }
            });
  }

  @Override
  public void close() {
    journal.close();
  }
}
