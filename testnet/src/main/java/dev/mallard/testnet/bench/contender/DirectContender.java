package dev.mallard.testnet.bench.contender;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Clusters;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.cluster.Replica;
import dev.mallard.testnet.bench.cluster.SourceLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The baseline protocols of the Picsou paper (section 6), in which replicas send directly and
 * without acknowledgements. Except for the durable one, they encrypt and store nothing, and differ
 * only in which replicas send to which.
 */
public enum DirectContender implements Contender {
  /** Each message is sent once, to one destination replica, which does not forward it. */
  ONE_SHOT("one shot", "no guarantee; the upper bound on throughput"),
  /** Every source replica sends every message to every destination replica. */
  ALL_TO_ALL("all to all", "no loss while one replica per side is up"),
  /** All to all over TLS, with a {@link MatchingReceiver} at each destination replica. */
  ALL_TO_ALL_DURABLE(
      "all to all +disk",
      "under 1/3 may be Byzantine; a delivered message survives a loss of power"),
  /** The source's leader sends to the destination's leader, which broadcasts to its cluster. */
  LEADERS("leader to leader", "no loss while both leaders are up and honest"),
  /**
   * As in GeoBFT, the source's leader sends to u + 1 replicas, which broadcast to their cluster.
   */
  ONE_TO_U_AND_ONE("one to u + 1", "no loss while the leader is up");

  /**
   * The pause before a send to a full queue is retried. The queue takes many times as long to
   * drain, so it does not run empty meanwhile.
   */
  private static final long PARK_NANOS = 2_000_000;

  private final String title;
  private final String guarantees;

  DirectContender(String title, String guarantees) {
    this.title = title;
    this.guarantees = guarantees;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public String guarantees() {
    return guarantees;
  }

  @Override
  public Protection protection() {
    return this == ALL_TO_ALL_DURABLE ? Protection.SIGNED : Protection.PLAIN;
  }

  @Override
  public boolean isLossless() {
    return this != ONE_SHOT;
  }

  @Override
  public long delivered(Clusters clusters) {
    return this == ONE_SHOT
        ? clusters.destinations().stream().mapToLong(r -> r.sink().receivedMessages()).sum()
        : Contender.super.delivered(clusters);
  }

  /**
   * Returns the indexes of the destination replicas to which a source replica sends the given
   * batch.
   */
  private int[] receivers(Clusters clusters, int sender, long batch) {
    int replicas = clusters.destinations().size();
    int next = (int) (batch % replicas);
    return switch (this) {
      case ONE_SHOT ->
          next == sender ? new int[] {(int) (batch / replicas % replicas)} : new int[0];
      case ALL_TO_ALL, ALL_TO_ALL_DURABLE -> IntStream.range(0, replicas).toArray();
      case LEADERS -> new int[] {0};
      case ONE_TO_U_AND_ONE ->
          IntStream.range(0, quorumSize(clusters)).map(i -> (next + i) % replicas).toArray();
    };
  }

  /**
   * Returns u + 1. Any set of this many destination replicas contains at least one that has not
   * failed.
   */
  private static int quorumSize(Clusters clusters) {
    return new Quorum(clusters.destination()).quack().units().intValueExact();
  }

  @Override
  public Running start(
      Clusters clusters, BenchScenario scenario, Batches batches, SourceLimit limit, Path folder)
      throws IOException {
    Routes running = new Routes(clusters);
    for (Replica replica : Clusters.alive(clusters.destinations()).toList()) {
      replica.listen(
          this == ALL_TO_ALL_DURABLE
              ? running.matchingReceiver(replica, folder)
              : running.receiver(replica));
    }
    List<Replica> senders = Clusters.alive(clusters.sources()).toList();
    for (Replica replica : hasLeader() ? senders.subList(0, 1) : senders) {
      running.thread().execute(() -> running.transmit(replica, batches, limit));
    }
    return running;
  }

  /**
   * Returns whether a single source replica sends all messages, which each receiver then broadcasts
   * within the destination cluster.
   */
  private boolean hasLeader() {
    return this == LEADERS || this == ONE_TO_U_AND_ONE;
  }

  private final class Routes implements Running {
    private final Clusters clusters;
    private final List<ExecutorService> threads = new ArrayList<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final List<MatchingReceiver> journals = new ArrayList<>();
    private volatile boolean isClosed;

    Routes(Clusters clusters) {
      this.clusters = clusters;
    }

    private ExecutorService thread() {
      ExecutorService thread =
          Executors.newSingleThreadExecutor(work -> {
            Thread created = new Thread(work, "route");
            created.setUncaughtExceptionHandler((t, bug) -> failure.compareAndSet(null, bug));
            return created;
          });
      threads.add(thread);
      return thread;
    }

    void transmit(Replica replica, Batches batches, SourceLimit limit) {
      for (long batch = 1; !isClosed && limit.mayEmit(batch); batch++) {
        int[] receivers = receivers(clusters, replica.index(), batch);
        if (receivers.length > 0) {
          PooledBytes body = batches.pooledBatch(batch);
          PeerMessage message = message(batch, new EncodedEntries(body));
          for (int receiver : receivers) {
            send(replica, clusters.destinations().get(receiver).id(), message);
          }
          PooledBytes.release(body);
        }
      }
    }

    /**
     * Sends a message, waiting while the peer's queue is full, so that no message to a live peer is
     * dropped.
     */
    private void send(Replica from, ReplicaId to, PeerMessage message) {
      while (!isClosed && from.network().isConnected(to) && !from.network().send(to, message)) {
        LockSupport.parkNanos(PARK_NANOS);
      }
    }

    Replica.Receiver matchingReceiver(Replica replica, Path folder) throws IOException {
      MatchingReceiver receiver =
          new MatchingReceiver(
              replica,
              clusters.source(),
              folder.resolve("store of " + replica.id().key()),
              thread(),
              cause -> failure.compareAndSet(null, cause));
      journals.add(receiver);
      return (from, messages, processed) -> {
        if (isClosed) {
          processed.run();
        } else {
          receiver.onMessages(from, messages, processed);
        }
      };
    }

    Replica.Receiver receiver(Replica replica) {
      ExecutorService worker = thread();
      return (from, messages, processed) -> {
        if (isClosed) {
          processed.run();
          return;
        }
        worker.execute(() -> {
          messages.forEach(message -> receive(replica, from, message));
          processed.run();
        });
      };
    }

    private void receive(Replica replica, ReplicaId from, PeerMessage message) {
      if (message instanceof PeerMessage.BundleMessage sent) {
        replica.sink().accept(sent.bundle().header().sequence(), sent.bundle().body().encoded());
        if (hasLeader() && from.rsm().equals(Clusters.STREAM.source())) {
          for (Replica other : clusters.destinations()) {
            if (!other.equals(replica)) {
              send(replica, other.id(), message);
            }
          }
        }
        PooledBytes.release(sent.bundle().body().encoded());
      }
    }

    @Override
    public void check() {
      if (failure.get() != null) {
        throw new IllegalStateException("a replica stopped", failure.get());
      }
    }

    @Override
    public void close() {
      isClosed = true;
      threads.forEach(ExecutorService::close);
      journals.forEach(MatchingReceiver::close);
    }
  }

  private static PeerMessage message(long batch, EncodedEntries content) {
    BundleHeader header =
        new BundleHeader(
            Clusters.STREAM,
            batch,
            Epoch.FIRST,
            batch,
            Hash32.ZERO,
            batch,
            batch,
            Hash32.ZERO,
            Hash32.ZERO);
    Certificate unsigned =
        new Certificate(
            new Attestation(Clusters.STREAM, Epoch.FIRST, batch, batch, Hash32.ZERO, Hash32.ZERO),
            new BitSet(),
            List.of());
    return new PeerMessage.BundleMessage(new OfferedBundle(header, content, unsigned), 0, 0);
  }
}
