package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.kv.Column;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Combines commits into one write batch. It tracks each stream's highest signed, quacked, executed
 * and pruned positions, including the effects of the commits already in the batch, and rejects a
 * whole commit that contradicts them ([CERT-1]). Used only on the journal thread.
 */
final class JournalBatch implements AutoCloseable {
  /**
   * The maximum number of consecutive records that are deleted one by one. Only longer runs use a
   * RocksDB range deletion, because many range deletions slow down reads.
   */
  private static final long POINT_DELETES_MAX = 2_048;

  /**
   * The number of most recently quacked bundles that pruning keeps, with their attestations. If a
   * block is read again after a crash, the stored attestations ensure that only identical ones are
   * signed. The stored bundles can be resent to a destination that has lost them. The destination
   * never needs older ones, because it holds at most this many unexecuted bundles.
   */
  private static final long RETAINED_BUNDLES_MAX = C3bParameters.HELD_AHEAD_MAX;

  private final RecordStore store;
  private final Set<StreamId> streams = ConcurrentHashMap.newKeySet();
  private final long retainedBatchBytesMax;
  private final RecordWriter out;
  private RecordBatch batch;
  private final Map<StreamId, StreamWatermarks> marks = new HashMap<>();
  private final Map<StreamId, StreamWatermarks> marksInCommit = new HashMap<>();
  private final Map<BundleKey, Attestation> attestedInBatch = new HashMap<>();

  private final List<BundleKey> attestedInCommit = new ArrayList<>();

  private record BundleKey(StreamId stream, long sequence) {}

  JournalBatch(RecordStore store, StoreIdentity identity, StoreLimits limits) {
    this.store = store;
    this.streams.addAll(identity.streams());
    this.retainedBatchBytesMax = limits.groupBytesMax();
    this.out = new RecordWriter(limits.commitBytesMax(), store::newBuffer);
    this.batch = store.newBatch();
  }

  /** Accepts the writes of further streams. May be called on any thread. */
  void addStreams(List<StreamId> more) {
    streams.addAll(more);
  }

  /**
   * Adds a commit to the batch atomically.
   *
   * @throws ConflictingWriteException if the commit contradicts durable state or an earlier commit
   *     of the batch
   * @throws IllegalArgumentException if the commit is for an unknown stream, or a record cannot be
   *     encoded
   */
  void add(List<StoreWrite> commit) throws StoreException {
    marksInCommit.clear();
    attestedInCommit.clear();
    batch.setSavePoint();
    boolean added = false;
    try {
      for (StoreWrite write : commit) {
        checkStream(write.stream());
        add(write);
      }
      added = true;
    } finally {
      keepOrRollBack(added);
    }
  }

  long sizeBytes() {
    return batch.sizeBytes();
  }

  /** Writes and syncs the batch ([G-3]), then starts an empty one. */
  void write() throws StoreException {
    if (batch.count() > 0) {
      store.write(batch, /* sync= */ true);
    }
    clear();
  }

  /**
   * Empties the batch. If the batch was unusually large, this also reallocates it and the record
   * writer's buffer, which would otherwise keep their memory.
   */
  private void clear() {
    attestedInBatch.clear();
    if (batch.sizeBytes() > retainedBatchBytesMax) {
      batch.close();
      batch = store.newBatch();
      out.shrink();
    } else {
      batch.clear();
    }
  }

  private void keepOrRollBack(boolean added) throws StoreException {
    if (added) {
      batch.popSavePoint();
      marks.putAll(marksInCommit);
    } else {
      batch.rollbackToSavePoint();
      attestedInCommit.forEach(attestedInBatch::remove);
    }
  }

  private void checkStream(StreamId stream) {
    if (!streams.contains(stream)) {
      throw new IllegalArgumentException(
          "stream " + stream + " is not one of this store's " + streams);
    }
  }

  private void add(StoreWrite write) throws StoreException {
    StreamId stream = write.stream();
    switch (write) {
      case StoreWrite.Cursor cursor -> put(JournalColumns.CURSOR, cursor);
      case StoreWrite.Outbound outbound -> {
        long sequence = outbound.header().sequence();
        if (marks(stream).highWater().isEmpty() || sequence > outboundPrunedUpTo(marks(stream))) {
          put(JournalColumns.OUTBOUND, outbound);
        }
      }
      case StoreWrite.OutboundCertified own -> {
        long sequence = own.certificate().attestation().sequence();
        if (sequence > marks(stream).quacked()) {
          put(JournalColumns.CERTIFICATE, own.certificate());
        }
      }
      case StoreWrite.HighWater highWater -> addHighWater(highWater.attestation());
      case StoreWrite.QuackFrontier frontier -> addFrontier(frontier);
      case StoreWrite.Inbound inbound -> {
        long sequence = inbound.bundle().sequence();
        if (sequence > marks(stream).dropped()) {
          put(JournalColumns.INBOUND, inbound.bundle());
        }
      }
      case StoreWrite.InboundExecuted executed -> addExecuted(executed);
      case StoreWrite.InboundDropped dropped -> addDropped(dropped);
      case StoreWrite.InboundRewound rewound -> {
        dropAfter(JournalColumns.INBOUND, stream, 0);
        putExecuted(
            stream, marks(stream).withExecuted(rewound.sequence(), rewound.count()).withDropped(0));
      }
      case StoreWrite.OutboundRewound rewound -> addRewound(rewound);
      case StoreWrite.Evidence evidence -> put(JournalColumns.EVIDENCE, evidence);
      case StoreWrite.Stakes stakes -> put(JournalColumns.STAKES, stakes);
      case StoreWrite.StakesDropped dropped ->
          batch.deleteRange(
              JournalColumns.STAKES,
              StoreKeys.numbered(stream, 0),
              StoreKeys.numbered(stream, dropped.before().number()));
    }
  }

  /**
   * Records an attestation before it is signed, as the last defence against double-signing
   * ([CERT-1]). The commit is rejected if a different attestation is recorded for the same bundle.
   * An attestation that comes after the highest one so far (the high-water mark) becomes the new
   * high-water mark. Any other attestation is accepted only if it is already recorded.
   */
  private void addHighWater(Attestation requested) throws StoreException {
    StreamId stream = requested.stream();
    StreamWatermarks current = marks(stream);
    Optional<Attestation> highest = current.highWater();
    if (highest.isPresent() && !isBeyond(requested, highest.get())) {
      checkSignedBefore(requested, highest.get());
      return;
    }
    // A rewind can reset the record of the highest attestation but keeps the earlier attestations,
    // so this bundle may already have one.
    Optional<Attestation> signed = storedAttestationFor(requested);
    if (signed.isPresent() && !signed.get().equals(requested)) {
      checkSignedBefore(requested, signed.get());
    }
    put(JournalColumns.HIGH_WATER, requested);
    put(JournalColumns.ATTESTED, requested);
    BundleKey bundle = new BundleKey(stream, requested.sequence());
    attestedInBatch.put(bundle, requested);
    attestedInCommit.add(bundle);
    advanceOutbound(stream, current, current.withHighWater(requested));
  }

  /** Returns the durable attestation with the same stream and bundle number, if any. */
  private Optional<Attestation> storedAttestationFor(Attestation requested) throws StoreException {
    return JournalColumns.ATTESTED.get(
        store, StoreKeys.numbered(requested.stream(), requested.sequence()));
  }

  private static boolean isBeyond(Attestation requested, Attestation highest) {
    return requested.count() > highest.count()
        && requested.sequence() > highest.sequence()
        && requested.epoch().compareTo(highest.epoch()) >= 0;
  }

  private void checkSignedBefore(Attestation requested, Attestation highest) throws StoreException {
    if (requested.equals(highest)) {
      return;
    }
    BundleKey key = new BundleKey(requested.stream(), requested.sequence());
    Attestation inBatch = attestedInBatch.get(key);
    Optional<Attestation> signed =
        inBatch != null ? Optional.of(inBatch) : storedAttestationFor(requested);
    if (!signed.equals(Optional.of(requested))) {
      throw new ConflictingWriteException(
          String.format(
                  Locale.ROOT,
                  "store %s: stream %s must not sign %s: %s, and the high-water mark is %s. Refused"
                      + " to prevent double-signing; the chain or its RPC",
                  store.name(),
                  requested.stream(),
                  requested,
                  signed.map(s -> "already signed " + s).orElse("it was not signed before"),
                  highest)
              + " changed a finalized block, or two nodes share this store");
    }
  }

  private void addFrontier(StoreWrite.QuackFrontier frontier) throws StoreException {
    StreamId stream = frontier.stream();
    StreamWatermarks current = marks(stream);
    if (frontier.quacked() < current.quacked()) {
      return;
    }
    put(JournalColumns.FRONTIER, frontier);
    advanceOutbound(stream, current, current.withQuacked(frontier.quacked()));
  }

  private void advanceOutbound(StreamId stream, StreamWatermarks before, StreamWatermarks after)
      throws StoreException {
    for (Family family :
        List.of(JournalColumns.OUTBOUND, JournalColumns.CERTIFICATE, JournalColumns.ATTESTED)) {
      drop(family, stream, outboundPrunedUpTo(before), outboundPrunedUpTo(after));
    }
    marksInCommit.put(stream, after);
  }

  /**
   * Lowers the quack frontier after a rewind. If the Outbox must be read again, it also deletes the
   * cursor, the record of the highest attestation, and the bundles and certificates after the new
   * frontier. Each bundle's recorded attestation is kept, so a rebuilt bundle cannot be signed
   * differently.
   */
  private void addRewound(StoreWrite.OutboundRewound rewound) throws StoreException {
    StreamId stream = rewound.stream();
    StreamWatermarks current = marks(stream);
    long quacked = Math.min(current.quacked(), rewound.quacked());
    put(JournalColumns.FRONTIER, new StoreWrite.QuackFrontier(stream, quacked, Map.of()));
    current = current.withQuacked(quacked);
    if (rewound.isReadAgain()) {
      batch.delete(JournalColumns.CURSOR, StoreKeys.stream(stream));
      batch.delete(JournalColumns.HIGH_WATER, StoreKeys.stream(stream));
      dropAfter(JournalColumns.OUTBOUND, stream, quacked);
      dropAfter(JournalColumns.CERTIFICATE, stream, quacked);
      current = current.withoutHighWater();
    }
    marksInCommit.put(stream, current);
  }

  private <V> void put(Column<V> column, V value) throws StoreException {
    column.put(batch, out, value);
  }

  private void dropAfter(Family family, StreamId stream, long sequence) throws StoreException {
    batch.deleteRange(
        family, StoreKeys.numbered(stream, sequence + 1), StoreKeys.streamEnd(stream));
  }

  private void addExecuted(StoreWrite.InboundExecuted executed) throws StoreException {
    StreamWatermarks current = marks(executed.stream());
    boolean isAhead =
        executed.sequence() > current.executedSequence()
            && executed.count() > current.executedCount();
    boolean isBehind =
        executed.sequence() <= current.executedSequence()
            && executed.count() <= current.executedCount();
    if (isAhead) {
      putExecuted(executed.stream(), current.withExecuted(executed.sequence(), executed.count()));
    } else if (!isBehind) {
      throw new ConflictingWriteException(
          String.format(
              Locale.ROOT,
              "store %s: stream %s executed bundle %d with %d entries, which contradicts bundle %d"
                  + " with %d",
              store.name(),
              executed.stream(),
              executed.sequence(),
              executed.count(),
              current.executedSequence(),
              current.executedCount()));
    }
  }

  private void addDropped(StoreWrite.InboundDropped dropped) throws StoreException {
    StreamWatermarks current = marks(dropped.stream());
    if (dropped.sequence() > current.dropped()) {
      drop(JournalColumns.INBOUND, dropped.stream(), current.dropped(), dropped.sequence());
      putExecuted(dropped.stream(), current.withDropped(dropped.sequence()));
    }
  }

  private void putExecuted(StreamId stream, StreamWatermarks current) throws StoreException {
    put(
        JournalColumns.EXECUTED,
        new JournalColumns.Executed(
            stream, current.executedSequence(), current.executedCount(), current.dropped()));
    marksInCommit.put(stream, current);
  }

  /**
   * Returns the number of the last pruned outbound bundle, or 0 if none is pruned. Pruning stays
   * {@link #RETAINED_BUNDLES_MAX} bundles behind the quack frontier or the last attested bundle,
   * whichever is lower. The frontier can be the higher one after a forgery, when the destination
   * acks bundle numbers that the source has not reached yet ([EPOCH-9]).
   */
  private static long outboundPrunedUpTo(StreamWatermarks marks) {
    long built = marks.highWater().map(Attestation::sequence).orElse(marks.quacked());
    return Math.max(0, Math.min(marks.quacked(), built) - RETAINED_BUNDLES_MAX);
  }

  /** Deletes the records of bundles {@code after + 1} to {@code last}, inclusive ([GC-1]). */
  private void drop(Family family, StreamId stream, long after, long last) throws StoreException {
    if (last - after > POINT_DELETES_MAX) {
      batch.deleteRange(
          family, StoreKeys.numbered(stream, after + 1), StoreKeys.numbered(stream, last + 1));
      return;
    }
    for (long sequence = after + 1; sequence <= last; sequence++) {
      batch.delete(family, StoreKeys.numbered(stream, sequence));
    }
  }

  private StreamWatermarks marks(StreamId stream) throws StoreException {
    StreamWatermarks changed = marksInCommit.get(stream);
    if (changed != null) {
      return changed;
    }
    StreamWatermarks known = marks.get(stream);
    if (known == null) {
      known = StreamWatermarks.read(store, stream);
      marks.put(stream, known);
    }
    return known;
  }

  @Override
  public void close() {
    batch.close();
  }
}
