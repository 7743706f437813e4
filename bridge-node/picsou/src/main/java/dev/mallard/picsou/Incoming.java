package dev.mallard.picsou;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxState;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.log.LogFormat;
import dev.mallard.picsou.internal.replica.destination.DestinationStream;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.registry.Registry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the durable bundles to the application in order, and reports its confirmations. */
final class Incoming {
  private static final Logger LOG = LoggerFactory.getLogger(Incoming.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final Settings settings;
  private final Journal journal;
  private final StakeTables remotes;
  private final Lifecycle lifecycle;
  private final Consumer<Cluster> onMembers;
  private final Signal arrived = new Signal(Duration.ofSeconds(1));
  private final AtomicLong confirmed;
  private final AtomicBoolean isReportQueued = new AtomicBoolean();
  private volatile @Nullable DestinationStream destination;
  private volatile long held;

  /** The entry that the receiver has got last, perhaps in a call that has not returned yet. */
  private volatile long offered;

  private volatile long taken;
  private long confirmedMembersIndex = -1;
  private @Nullable Cluster checkedMembers;
  private @Nullable Thread thread;

  /**
   * Continues after the last confirmed entry.
   *
   * @param onMembers connects to new members
   */
  Incoming(
      Settings settings,
      Journal journal,
      StakeTables remotes,
      long confirmed,
      Lifecycle lifecycle,
      Consumer<Cluster> onMembers) {
    this.settings = settings;
    this.journal = journal;
    this.remotes = remotes;
    this.confirmed = new AtomicLong(confirmed);
    this.lifecycle = lifecycle;
    this.onMembers = onMembers;
  }

  /** Sets the stream, whose construction needs {@link #onHeld}. */
  void bind(DestinationStream stream) {
    destination = stream;
    report();
  }

  void onHeld(long sequence) {
    held = sequence;
    arrived.wake();
  }

  synchronized void deliver(Receiver receiver) {
    lifecycle.requireRunning();
    if (thread != null) {
      throw new IllegalStateException("this replica has a receiver already");
    }
    thread = Thread.ofPlatform().name("deliver-" + settings.incoming()).start(() -> run(receiver));
  }

  private void run(Receiver receiver) {
    try {
      while (arrived.await(lifecycle, () -> held > delivered(), Signal.FOREVER)) {
        long index = delivered() + 1;
        if (index <= held) {
          pass(index, receiver);
        }
      }
    } catch (Exception | Error failure) {
      if (!lifecycle.isClosed()) {
        LOG.error("stream {}: deliveries have stopped", settings.incoming(), failure);
        lifecycle.onFailure(failure);
        lifecycle.halt().ifPresent(receiver::onHalt);
      }
    }
  }

  private void pass(long index, Receiver receiver) throws Exception {
    Optional<CertifiedBundle> bundle = journal.readInbound(settings.incoming(), index);
    if (bundle.isEmpty()) {
      if (index > confirmed.get()) {
        throw new IllegalStateException("the journal lacks entry " + index);
      }
      return;
    }
    try {
      offered = index;
      LogFormat.open(
          bundle.get().body(),
          new LogFormat.Visitor() {
            @Override
            public void onEntry(ByteBuffer payload) throws Exception {
              receiver.onEntry(index, payload);
            }

            @Override
            public void onMembers(Registry registry) throws Exception {
              Cluster members = Cluster.of(registry);
              onMembers.accept(members);
              receiver.onMembers(members);
            }
          });
      taken = index;
    } finally {
      PooledBytes.release(bundle.get().body().encoded());
    }
  }

  void confirm(long index) {
    lifecycle.requireRunning();
    Indexes.require("a confirmed index", index, 0);
    long last = Math.max(offered, confirmed.get());
    if (index > last) {
      throw new IllegalArgumentException(
          ("entry " + index + " cannot be confirmed: this replica has delivered " + last)
              + ". If its cluster has applied the entry, call confirm(index, remoteMembers)");
    }
    advance(index);
  }

  synchronized void confirm(long index, Cluster remote) {
    lifecycle.requireRunning();
    Indexes.require("a confirmed index", index, 0);
    settings.requireChangeOf(settings.remote(), remote);
    if (remote.index() > index) {
      throw new IllegalArgumentException(
          "the members of entry " + remote.index() + " are not in force after entry " + index);
    }
    requireNoOtherMembers(remote);
    if (remote.index() > confirmedMembersIndex) {
      confirmedMembersIndex = remote.index();
      onMembers.accept(remote);
      // The journal keeps the order of commits, so these members are durable before the skip is.
      CompletableFuture<Void> _ =
          journal.commit(List.of(new StoreWrite.Stakes(settings.incoming(), remote.start())));
      stream().onInboxEpoch(new BelievedTable(remote.start(), Optional.empty()));
    }
    advance(index);
  }

  private void requireNoOtherMembers(Cluster remote) {
    if (!remote.equals(checkedMembers)) {
      StakeTable given = remote.start().table();
      // The stream adopts the members of the previous call only later, on its own thread.
      StakeTable known =
          checkedMembers != null && checkedMembers.index() == remote.index()
              ? checkedMembers.start().table()
              : remotes.of(given.epoch()).orElse(given);
      if (!known.equals(given)) {
        throw new IllegalArgumentException(
            ("cluster " + remote.id() + " has other members at index " + remote.index())
                + ": give a change its own index with Cluster.at(index)");
      }
      checkedMembers = remote;
    }
  }

  private void advance(long index) {
    if (confirmed.getAndAccumulate(index, Math::max) < index && !isReportQueued.getAndSet(true)) {
      // One queued report serves any number of confirmations, so the loop's queue stays short.
      stream().loop().post(this::report);
    }
  }

  private void report() {
    isReportQueued.set(false);
    long index = confirmed.get();
    InboxState applied =
        new InboxState(new BlockRef(index, Hash32.ZERO), index, index, Epoch.FIRST, Hash32.ZERO);
    stream().onInbox(applied, applied);
  }

  private DestinationStream stream() {
    return Objects.requireNonNull(destination);
  }

  long delivered() {
    return Math.max(taken, confirmed.get());
  }

  /** Describes the oldest unconfirmed entry, or returns an empty string if there is none. */
  String waitsOn() {
    long next = confirmed.get() + 1;
    return next > held
        ? ""
        : "entry " + next + " is not " + (next > offered ? "delivered" : "confirmed");
  }

  long confirmed() {
    return confirmed.get();
  }

  /** Stops the receiver's thread. Call it once the lifecycle is closed. */
  void stop() {
    Thread running;
    synchronized (this) {
      running = thread;
    }
    if (running != null && running != Thread.currentThread()) {
      running.interrupt();
      try {
        if (!running.join(STOP_TIMEOUT)) {
          LOG.warn("stream {}: the receiver ignores its interruption", settings.incoming());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
