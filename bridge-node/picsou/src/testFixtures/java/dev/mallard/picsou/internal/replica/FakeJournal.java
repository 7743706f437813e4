package dev.mallard.picsou.internal.replica;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An in-memory journal that a test can make full, failing or slow. */
public final class FakeJournal implements Journal {
  /** The accepted commits, in order. */
  public final List<List<StoreWrite>> commits = new ArrayList<>();

  /**
   * The futures of the accepted commits, in order. The test completes them unless {@link
   * #isAutoCompleting} is set.
   */
  public final List<CompletableFuture<Void>> futures = new ArrayList<>();

  public final Map<Long, CertifiedBundle> inbound = new HashMap<>();
  public final Map<Long, CertifiedBundle> outbound = new HashMap<>();
  public boolean isFull;
  public boolean isFailing;
  public boolean isAutoCompleting = true;

  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    if (isFailing) {
      return CompletableFuture.failedFuture(new StoreException("sick, as the test wants it"));
    }
    CompletableFuture<Void> future = new CompletableFuture<>();
    commits.add(writes);
    futures.add(future);
    if (isAutoCompleting) {
      future.complete(null);
    }
    return future;
  }

  @Override
  public boolean hasCapacity(long bytes) {
    return !isFull;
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
  public Optional<CertifiedBundle> readInbound(StreamId stream, long sequence)
      throws StoreException {
    if (isFailing) {
      throw new StoreException("sick, as the test wants it");
    }
    return Optional.ofNullable(inbound.get(sequence));
  }

  @Override
  public Optional<CertifiedBundle> readOutbound(StreamId stream, long sequence) {
    return Optional.ofNullable(outbound.get(sequence));
  }

  @Override
  public Optional<Attestation> readAttested(StreamId stream, long sequence) {
    return readOutbound(stream, sequence).map(bundle -> bundle.proof().attestation());
  }
}
