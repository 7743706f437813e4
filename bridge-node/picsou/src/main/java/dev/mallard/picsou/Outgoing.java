package dev.mallard.picsou;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoredJournal;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.picsou.internal.log.LogFormat;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTables;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Turns the application's entries into bundles, on the application's thread. */
final class Outgoing {
  private final Settings settings;
  private final SourceStream source;
  private final StakeTables receivers;
  private final PeerTransport peers;
  private final ReceiverLag lag;
  private final Lifecycle lifecycle;
  private final Signal progress;
  private final Consumer<Cluster> onMembers;
  private final LogFormat format;
  private final TransmittedDigests digests;
  private final ReentrantLock transmitting = new ReentrantLock();
  private Epoch epoch;
  private volatile long transmitted;
  private volatile long permitted;

  /**
   * Continues after the replica's last stored bundle.
   *
   * @param progress is woken by quacks, and when the stream can take more bundles
   * @param onMembers connects to new members
   */
  Outgoing(
      Settings settings,
      BridgeReplica replica,
      Journal journal,
      PeerTransport peers,
      Lifecycle lifecycle,
      Signal progress,
      Consumer<Cluster> onMembers) {
    this.settings = settings;
    this.source = replica.source();
    this.receivers = replica.topology().remotes();
    this.peers = peers;
    this.lifecycle = lifecycle;
    this.progress = progress;
    this.onMembers = onMembers;
    this.format = LogFormat.of(settings.protection());
    this.digests = new TransmittedDigests(journal);
    this.transmitted = replica.recovered().lastSequence();
    this.epoch = replica.topology().locals().at(transmitted + 1).epoch();
    // A sender with a disk serves the retained entries itself, whatever their size.
    this.lag = new ReceiverLag(transmitted, settings.keptBytesMax());
  }

  void transmit(long index, int size, Consumer<ByteBuffer> writer) throws InterruptedException {
    if (size < 0 || size > Picsou.ENTRY_BYTES_MAX) {
      throw new IllegalArgumentException(
          "an entry has 0 to " + Picsou.ENTRY_BYTES_MAX + " bytes, got " + size);
    }
    append(index, () -> format.entry(source.stream(), index, epoch, size, writer), () -> {});
  }

  void transmitMembers(Cluster next) throws InterruptedException {
    settings.requireChangeOf(settings.local(), next);
    if (next.index() == 0) {
      throw new IllegalArgumentException(
          "a change of members needs its index: call Cluster.at(index)");
    }
    append(
        next.index(),
        () -> format.members(source.stream(), next.index(), epoch, next.registry()),
        () -> onMembers.accept(next));
  }

  private void append(long index, Supplier<BuiltBundle> builder, Runnable onNew)
      throws InterruptedException {
    Indexes.require("an entry's index", index, 1);
    if (transmitting.isHeldByCurrentThread()) {
      throw new IllegalStateException("an entry's writer must not transmit");
    }
    transmitting.lockInterruptibly();
    try {
      lifecycle.requireRunning();
      if (index > transmitted + 1) {
        throw new IllegalArgumentException(
            ("the next entry is " + (transmitted + 1) + ", got " + index)
                + ": indexes have no gaps. To start from a snapshot, use Picsou.Builder.resume()");
      }
      if (index > transmitted) {
        boolean _ = awaitCapacity(Signal.FOREVER);
        onNew.run();
        BuiltBundle bundle = builder.get();
        digests.add(bundle.header());
        epoch = bundle.epochAfter();
        lag.onTransmitted(bundle.body().sizeBytes());
        source.onBundle(bundle);
        transmitted = index;
      } else {
        BuiltBundle repeat = builder.get();
        PooledBytes.release(repeat.body().encoded());
        digests.requireSame(repeat.header());
      }
    } finally {
      transmitting.unlock();
    }
  }

  boolean awaitCapacity(Duration timeout) throws InterruptedException {
    return progress.await(lifecycle, this::hasCapacity, timeout);
  }

  /** Once the next entry need not wait for receivers, a receiver's return does not change that. */
  private boolean hasCapacity() {
    long next = transmitted + 1;
    if (!source.isReadWanted() || (permitted < next && !lagging().isEmpty())) {
      return false;
    }
    permitted = next;
    return true;
  }

  private List<ReplicaId> lagging() {
    return lag.awaited(
        receivers.newest(),
        receiver -> peers.isDependable(receiver) ? source.lastAck(receiver) : OptionalLong.empty(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  /** Names the receivers that hold up the next entry, or returns an empty string. */
  String waitsOn() {
    List<ReplicaId> lagging = lagging();
    return lagging.isEmpty() || permitted > transmitted
        ? ""
        : "entry " + (transmitted + 1) + " waits for the lagging " + peers.names(lagging);
  }

  boolean awaitQuacked(long index, Duration timeout) throws InterruptedException {
    return progress.await(lifecycle, () -> quacked() >= index, timeout);
  }

  long transmitted() {
    lifecycle.requireRunning();
    return transmitted;
  }

  /**
   * A replica that lags needs a quacked entry until it is stored, because a restart resumes there.
   */
  long quacked() {
    lifecycle.requireRunning();
    return source.quackedAndDurable();
  }

  /**
   * Compares a repeated entry with the one that was transmitted under its index. The other
   * cluster's acks name only indexes, so they would also count for different content. Not
   * thread-safe.
   */
  static final class TransmittedDigests {
    /** Covers the entries that the journal has yet to store, and as many as it keeps after that. */
    private static final int RECENT_MAX = 2 * C3bParameters.HELD_AHEAD_MAX;

    private final Journal journal;
    private final Map<Long, Hash32> recent = BoundedMap.fifo(RECENT_MAX);

    TransmittedDigests(Journal journal) {
      this.journal = journal;
    }

    void add(BundleHeader entry) {
      recent.put(entry.sequence(), entry.blockHash());
    }

    /** Throws unless the entry is known to equal the one that was transmitted. */
    void requireSame(BundleHeader repeat) {
      long index = repeat.sequence();
      Optional<Hash32> digest = Optional.ofNullable(recent.get(index)).or(() -> stored(repeat));
      if (digest.isEmpty()) {
        throw new IllegalArgumentException(
            ("entry " + index + " was transmitted, and is too old to compare with this one")
                + ": skip the entries below nextIndex()");
      }
      if (!digest.get().equals(repeat.blockHash())) {
        throw new IllegalArgumentException(
            ("entry " + index + " was transmitted with other content")
                + ": give a new entry the index nextIndex()");
      }
    }

    private Optional<Hash32> stored(BundleHeader repeat) {
      try {
        return journal instanceof StoredJournal disk
            ? disk.readHeaderIfContiguous(repeat.stream(), repeat.sequence(), repeat.sequence())
                .map(BundleHeader::blockHash)
            : Optional.empty();
      } catch (StoreException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
