package dev.mallard.testnet.bench.contender;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.tuweni.bytes.Bytes;

/**
 * A journal without persistence. It keeps only inbound bundles, which peers may fetch, in memory.
 */
final class MemoryJournal implements Journal {
  private final NavigableMap<Long, CertifiedBundle> inbound = new TreeMap<>();

  @Override
  public synchronized CompletableFuture<Void> commit(List<StoreWrite> writes) {
    for (StoreWrite write : writes) {
      switch (write) {
        case StoreWrite.Inbound(CertifiedBundle bundle) ->
            inbound.put(bundle.sequence(), retained(bundle));
        case StoreWrite.InboundDropped dropped -> dropUpTo(dropped.sequence());
        default -> {} // The benchmark reads back only inbound bundles, so other writes are dropped.
      }
    }
    return CompletableFuture.completedFuture(null);
  }

  /** Returns the same bundle with a body that outlives the release of the original's. */
  private static CertifiedBundle retained(CertifiedBundle bundle) {
    Bytes body = bundle.body().encoded();
    return new CertifiedBundle(
        bundle.header(),
        new EncodedEntries(PooledBytes.range(body, 0, body.size())),
        bundle.proof());
  }

  private void dropUpTo(long sequence) {
    Map<Long, CertifiedBundle> dropped = inbound.headMap(sequence, true);
    dropped.values().forEach(bundle -> PooledBytes.release(bundle.body().encoded()));
    dropped.clear();
  }

  @Override
  public boolean hasCapacity(long bytes) {
    return true;
  }

  @Override
  public RecoveredSource loadSource(StreamId stream) {
    return new RecoveredSource(Optional.empty(), 0, Optional.empty(), 0, Map.of(), List.of());
  }

  @Override
  public RecoveredDestination loadDestination(StreamId stream) {
    return new RecoveredDestination(0, 0, List.of());
  }

  @Override
  public List<EpochStart> loadStakes(StreamId stream) {
    return List.of();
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
  public Optional<Attestation> readAttested(StreamId stream, long sequence) throws StoreException {
    return Optional.empty();
  }
}
