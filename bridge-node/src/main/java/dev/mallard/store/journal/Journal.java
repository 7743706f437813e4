package dev.mallard.store.journal;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The durable storage that a replica needs. Any thread may call it. Only the {@code load} and
 * {@code read} methods block.
 */
public interface Journal {
  /**
   * Makes the writes durable atomically. Concurrent commits share fsyncs ([RECV-3]), and become
   * durable in call order. A commit is not rejected for lack of capacity: the protocol's windows
   * bound the node's own work, provided that it checks {@link #hasCapacity} before accepting
   * external work.
   *
   * @return a future that completes on the journal thread after the fsync. It fails with {@link
   *     StoreException} if the write fails; every later commit then fails too, because nothing may
   *     be acknowledged on a failed disk. It fails with {@link ConflictingWriteException}, and
   *     changes nothing, if the writes contradict durable state ([CERT-1])
   */
  CompletableFuture<Void> commit(List<StoreWrite> writes);

  /**
   * Returns whether the disk keeps up, so that the node may accept external work that leads to
   * commits of the given size ([G-4]). Always false once the store is closing.
   */
  boolean hasCapacity(long bytes);

  /** Loads the durable state of a stream's source side. Blocks. */
  RecoveredSource loadSource(StreamId stream) throws StoreException;

  /** Loads the durable state of a stream's destination side. Blocks. */
  RecoveredDestination loadDestination(StreamId stream) throws StoreException;

  /**
   * Loads the stored validator set changes of a stream, oldest first, each with the first bundle
   * that the set certifies ([EPOCH-1]). Blocks.
   */
  List<EpochStart> loadStakes(StreamId stream) throws StoreException;

  /** Returns an inbound bundle, if it is on disk. Blocks, so call it on a worker thread. */
  Optional<CertifiedBundle> readInbound(StreamId stream, long sequence) throws StoreException;

  /**
   * Returns an outbound bundle with its certificate, if both are on disk. Recently quacked bundles
   * are still retained ([EPOCH-4]). Blocks, so call it on a worker thread.
   */
  Optional<CertifiedBundle> readOutbound(StreamId stream, long sequence) throws StoreException;

  /**
   * Returns the attestation that this replica signed, or was about to sign, for a recent outbound
   * bundle, even if the bundle was already quacked by then. Blocks, so call it on a worker thread.
   */
  Optional<Attestation> readAttested(StreamId stream, long sequence) throws StoreException;
}
