package dev.mallard.testnet.sim.forward;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A journal that forwards calls to a delegate. Subclasses override the methods that they observe or
 * alter.
 */
public class ForwardingJournal implements Journal {
  private final Journal delegate;

  protected ForwardingJournal(Journal delegate) {
    this.delegate = delegate;
  }

  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    return delegate.commit(writes);
  }

  @Override
  public boolean hasCapacity(long bytes) {
    return delegate.hasCapacity(bytes);
  }

  @Override
  public RecoveredSource loadSource(StreamId stream) throws StoreException {
    return delegate.loadSource(stream);
  }

  @Override
  public RecoveredDestination loadDestination(StreamId stream) throws StoreException {
    return delegate.loadDestination(stream);
  }

  @Override
  public List<EpochStart> loadStakes(StreamId stream) throws StoreException {
    return delegate.loadStakes(stream);
  }

  @Override
  public Optional<CertifiedBundle> readInbound(StreamId stream, long sequence)
      throws StoreException {
    return delegate.readInbound(stream, sequence);
  }

  @Override
  public Optional<CertifiedBundle> readOutbound(StreamId stream, long sequence)
      throws StoreException {
    return delegate.readOutbound(stream, sequence);
  }

  @Override
  public Optional<Attestation> readAttested(StreamId stream, long sequence) throws StoreException {
    return delegate.readAttested(stream, sequence);
  }
}
