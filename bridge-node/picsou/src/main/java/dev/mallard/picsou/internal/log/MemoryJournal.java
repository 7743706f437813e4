package dev.mallard.picsou.internal.log;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The journal of one pair of streams, without persistence. It keeps the incoming bundles, and what
 * a replica loads once at its start.
 */
public final class MemoryJournal implements Journal {
  /** Executed bundles are kept for lagging peers while all bundles together need less than this. */
  public static final long RETAINED_BYTES_MAX = 64L << 20;

  /** Covers the acknowledged bundles, and those that the senders add before they wait ([LOG-2]). */
  private static final long UNEXECUTED_BYTES_MAX = RETAINED_BYTES_MAX / 4 * 7;

  /** As many as a journal on disk keeps at most: a send window, and the quacked bundles. */
  private static final int ATTESTATIONS_MAX = 2 * C3bParameters.HELD_AHEAD_MAX;

  private final NavigableMap<Long, CertifiedBundle> inbound = new TreeMap<>();
  private final NavigableMap<Long, Attestation> attested = new TreeMap<>();
  private final Map<StreamId, EpochStart> firstSets = new HashMap<>();
  private StoreWrite.@Nullable Cursor cursor;
  private long quacked;
  private long executed;
  private long dropped;
  private long inboundBytes;

  @Override
  public synchronized CompletableFuture<Void> commit(List<StoreWrite> writes) {
    for (StoreWrite write : writes) {
      switch (write) {
        case StoreWrite.Inbound(CertifiedBundle bundle) -> keep(bundle);
        case StoreWrite.InboundExecuted done -> executed = Math.max(executed, done.sequence());
        case StoreWrite.InboundDropped old -> dropped = Math.max(dropped, old.sequence());
        case StoreWrite.HighWater(Attestation own) -> keep(own);
        case StoreWrite.Cursor position -> cursor = position;
        case StoreWrite.QuackFrontier frontier -> quacked = frontier.quacked();
        case StoreWrite.Stakes set -> firstSets.putIfAbsent(set.stream(), set.start());
        default -> {}
      }
    }
    while (!inbound.isEmpty()
        && inbound.firstKey() <= (inboundBytes > RETAINED_BYTES_MAX ? executed : dropped)) {
      EncodedEntries body = inbound.pollFirstEntry().getValue().body();
      inboundBytes -= body.sizeBytes();
      PooledBytes.release(body.encoded());
    }
    return CompletableFuture.completedFuture(null);
  }

  private void keep(Attestation own) {
    attested.putIfAbsent(own.sequence(), own);
    if (attested.size() > ATTESTATIONS_MAX) {
      attested.pollFirstEntry();
    }
  }

  private void keep(CertifiedBundle bundle) {
    if (!inbound.containsKey(bundle.sequence())) {
      inbound.put(bundle.sequence(), retained(bundle));
      inboundBytes += bundle.body().sizeBytes();
    }
  }

  /** Returns the same bundle with a body that outlives the release of the original's. */
  private static CertifiedBundle retained(CertifiedBundle bundle) {
    Bytes body = bundle.body().encoded();
    return new CertifiedBundle(
        bundle.header(),
        new EncodedEntries(PooledBytes.range(body, 0, body.size())),
        bundle.proof());
  }

  @Override
  public boolean hasCapacity(long bytes) {
    return true;
  }

  /**
   * Counts only the bundles before this one, so that later ones cannot keep a gap from being
   * filled. The next bundle to execute is always admitted, and no other beyond twice the retained
   * size.
   */
  @Override
  public synchronized boolean admitsInbound(long sequence) {
    if (inboundBytes < UNEXECUTED_BYTES_MAX || sequence <= executed + 1) {
      return true;
    }
    long before =
        inbound.subMap(executed, false, sequence, false).values().stream()
            .mapToLong(bundle -> bundle.body().sizeBytes())
            .sum();
    return before < UNEXECUTED_BYTES_MAX && inboundBytes < 2 * RETAINED_BYTES_MAX;
  }

  @Override
  public synchronized RecoveredSource loadSource(StreamId stream) {
    Optional<StoreWrite.Cursor> stored = Optional.ofNullable(cursor);
    return new RecoveredSource(
        stored.map(StoreWrite.Cursor::cursor),
        stored.map(StoreWrite.Cursor::lastSequence).orElse(0L),
        Optional.empty(),
        quacked,
        Map.of(),
        List.of());
  }

  @Override
  public synchronized RecoveredDestination loadDestination(StreamId stream) {
    return new RecoveredDestination(executed, executed, List.of());
  }

  @Override
  public synchronized List<EpochStart> loadStakes(StreamId stream) {
    return Optional.ofNullable(firstSets.get(stream)).stream().toList();
  }

  @Override
  public synchronized Optional<CertifiedBundle> readInbound(StreamId stream, long sequence) {
    return Optional.ofNullable(inbound.get(sequence)).map(MemoryJournal::retained);
  }

  @Override
  public Optional<CertifiedBundle> readOutbound(StreamId stream, long sequence) {
    return Optional.empty();
  }

  @Override
  public synchronized Optional<Attestation> readAttested(StreamId stream, long sequence) {
    return Optional.ofNullable(attested.get(sequence));
  }
}
