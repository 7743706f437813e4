package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.BundleBuilder;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Builds bundles from verified Outbox reads, together with the writes that store them and the
 * cursor. Before a bundle is attested, both the bundle and the record that prevents signing a
 * conflicting one must be durable ([CERT-1]). Confined to the stream's event loop, except for
 * {@link #hasCapacity} and {@link #onReadQueued}.
 */
public final class BundleIntake {
  /**
   * The interval, in blocks, at which the cursor is persisted while blocks hold no entries, so that
   * a restart does not read them all again.
   */
  private static final int IDLE_CURSOR_BLOCKS = 256;

  /**
   * The maximum bundle bytes in one commit; a larger batch is split. The store accepts several
   * times as much.
   */
  public static final long COMMIT_BYTES_MAX = 8L << 20;

  /**
   * The maximum number of Outbox reads that the follower has queued and the event loop has not yet
   * built into bundles.
   */
  private static final int QUEUED_READS_MAX = 4;

  private final StreamId stream;

  /** The builder for the epoch in which the next bundle is certified. */
  private BundleBuilder builder;

  private final int windowBundles;
  private final AtomicInteger queuedReads = new AtomicInteger();
  private Hash32 acc;
  private long durableBlock;

  /**
   * The trailing entries of a partly read block, held back until the end of their bundle is known.
   * They amount to one bundle at most.
   */
  private Optional<BlockEntries> heldBack = Optional.empty();

  private volatile long lastSequence;
  private volatile long count;
  private volatile long readBlock;

  public BundleIntake(
      StreamId stream, BundleBuilder builder, int windowBundles, RecoveredSource recovered) {
    this.stream = stream;
    this.builder = builder;
    this.windowBundles = windowBundles;
    this.lastSequence = recovered.lastSequence();
    this.acc = recovered.cursor().map(OutboxCursor::acc).orElse(Hash32.ZERO);
    this.count = recovered.cursor().map(OutboxCursor::count).orElse(0L);
    this.readBlock = recovered.cursor().map(c -> c.block().number()).orElse(0L);
    this.durableBlock = readBlock;
  }

  /**
   * The bundles built from one Outbox read, and the journal commits that store them.
   *
   * @param commits the commits to make durable, in this order; empty if nothing needs to be written
   */
  public record Built(List<BuiltBundle> bundles, List<Commit> commits) {}

  /**
   * One atomic commit to the journal.
   *
   * @param bundles the bundles that may be signed once the commit is durable
   */
  public record Commit(List<StoreWrite> writes, List<BuiltBundle> bundles) {}

  /**
   * Returns whether the follower may read more: the number of unquacked bundles is below its limit
   * ([SEND-2]), and the queue of Outbox reads that wait to be built into bundles is not full.
   */
  public boolean hasCapacity(long quacked) {
    return lastSequence - quacked < windowBundles && queuedReads.get() < QUEUED_READS_MAX;
  }

  public void onReadQueued() {
    queuedReads.incrementAndGet();
  }

  /**
   * Returns whether the queue of Outbox reads that wait to be built into bundles is full, which
   * pauses the follower.
   */
  public boolean isReadQueueFull() {
    return queuedReads.get() >= QUEUED_READS_MAX;
  }

  /**
   * Builds the bundles of one Outbox read. Bundle boundaries must not depend on how the chain was
   * read ([OUT-3]), so the last bundle of a partly read block waits until the next read shows where
   * it ends.
   */
  public Built build(OutboxRead.Progress progress) {
    queuedReads.decrementAndGet();
    if (progress.passedBundles() > 0) {
      // The read skipped bundles that the destination has already executed. They are never built
      // here, and will count as quacked once acks arrive.
      lastSequence = progress.passedBundles();
      acc = progress.next().acc();
      count = progress.next().count();
    }
    List<BuiltBundle> bundles = builder.build(lastSequence, acc, withHeldBack(progress.blocks()));
    OutboxCursor next = progress.next();
    Hash32 end = bundles.isEmpty() ? acc : bundles.getLast().header().accAfter();
    if (!end.equals(next.acc())) {
      throw new IllegalStateException(
          "bundles of " + stream + " do not match the Outbox's accumulator at " + next.block());
    }
    heldBack =
        progress.isLastOpen() ? Optional.of(entriesOf(bundles.removeLast())) : Optional.empty();
    if (!bundles.isEmpty()) {
      BundleHeader last = bundles.getLast().header();
      lastSequence = last.sequence();
      acc = last.accAfter();
      count = last.lastIndex();
      builder = builder.withEpoch(bundles.getLast().epochAfter());
    }
    readBlock = next.block().number();
    return new Built(bundles, commits(bundles, new OutboxCursor(next.block(), count, acc)));
  }

  /** Takes the next bundle of an application's log, which is a block of its own ([LOG-1]). */
  public Built append(BuiltBundle bundle) {
    queuedReads.decrementAndGet();
    BundleHeader header = bundle.header();
    if (header.sequence() != lastSequence + 1) {
      throw new IllegalStateException("bundle " + header.sequence() + " follows " + lastSequence);
    }
    lastSequence = header.sequence();
    count = header.lastIndex();
    readBlock = header.blockNumber();
    List<BuiltBundle> bundles = List.of(bundle);
    return new Built(bundles, commits(bundles, new OutboxCursor(bundle.block().ref(), count, acc)));
  }

  /**
   * Continues after a verified checkpoint ([CATCH-2]). The stored record of this node's
   * attestations is kept, so the store still refuses an attestation that conflicts with one signed
   * before.
   *
   * @return the write that makes the new position durable
   */
  public StoreWrite adopt(Checkpoint checkpoint, OutboxCursor cursor) {
    BundleHeader header = checkpoint.header();
    if (header.sequence() <= lastSequence || header.firstIndex() <= count) {
      throw new IllegalStateException(
          "checkpoint "
              + header
              + " contradicts bundle "
              + lastSequence
              + ", built here up to entry "
              + count);
    }
    builder = builder.withEpoch(checkpoint.validators().epoch());
    heldBack = Optional.empty();
    lastSequence = header.sequence();
    count = header.lastIndex();
    acc = header.accAfter();
    readBlock = cursor.block().number();
    durableBlock = readBlock;
    return new StoreWrite.Cursor(stream, cursor, lastSequence);
  }

  private List<BlockEntries> withHeldBack(List<BlockEntries> read) {
    if (heldBack.isEmpty()) {
      return read;
    }
    BlockEntries first = heldBack.get();
    List<BlockEntries> all = new ArrayList<>(read);
    if (!read.isEmpty() && read.getFirst().block().ref().equals(first.block().ref())) {
      first = first.and(all.removeFirst());
    }
    all.addFirst(first);
    return all;
  }

  private static BlockEntries entriesOf(BuiltBundle bundle) {
    return new BlockEntries(bundle.block(), bundle.entries(), bundle.transactions());
  }

  /**
   * Groups the bundles' writes into commits, because one read of a busy chain may exceed the size
   * of a commit. Only the last commit moves the cursor: after a crash between commits, the same
   * blocks yield the same bundles again.
   */
  private List<Commit> commits(List<BuiltBundle> bundles, OutboxCursor next) {
    List<Commit> commits = new ArrayList<>();
    List<StoreWrite> writes = new ArrayList<>();
    List<BuiltBundle> written = new ArrayList<>();
    long bytes = 0;
    for (BuiltBundle bundle : bundles) {
      long bundleBytes = bundle.body().sizeBytes();
      if (!written.isEmpty() && bytes + bundleBytes > COMMIT_BYTES_MAX) {
        commits.add(new Commit(List.copyOf(writes), List.copyOf(written)));
        writes.clear();
        written.clear();
        bytes = 0;
      }
      writes.add(new StoreWrite.Outbound(bundle.header(), bundle.body()));
      writes.add(new StoreWrite.HighWater(Attestations.of(bundle.header())));
      bundle.nextEpoch().ifPresent(epoch -> writes.add(new StoreWrite.Stakes(stream, epoch)));
      written.add(bundle);
      bytes += bundleBytes;
    }
    if (!bundles.isEmpty() || next.block().number() - durableBlock >= IDLE_CURSOR_BLOCKS) {
      writes.add(new StoreWrite.Cursor(stream, next, lastSequence));
      durableBlock = next.block().number();
    }
    if (!writes.isEmpty()) {
      commits.add(new Commit(writes, written));
    }
    return commits;
  }

  public long lastSequence() {
    return lastSequence;
  }

  /** Returns the number of entries built into bundles so far. */
  public long count() {
    return count;
  }

  /** Returns the finalized block up to which the Outbox has been read. */
  public long readBlock() {
    return readBlock;
  }
}
