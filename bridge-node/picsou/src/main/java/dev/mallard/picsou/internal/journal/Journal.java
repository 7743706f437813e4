package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.StreamId;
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
   * durable in call order. A commit is accepted even if the queue is over the limits that {@link
   * #hasCapacity} checks. To keep the queue bounded, callers must call that method before they
   * accept new bundles or read more of the Outbox; flow control bounds all other commits. Pooled
   * bundle bodies must stay readable until the commit completes.
   *
   * @return a future that completes on the journal thread after the fsync. It fails with {@link
   *     StoreException} if the write fails; every later commit then fails too, because nothing may
   *     be acknowledged on a failed disk. It fails with {@link ConflictingWriteException}, and
   *     changes nothing, if the writes contradict durable state ([CERT-1])
   */
  CompletableFuture<Void> commit(List<StoreWrite> writes);

  /**
   * Returns whether the commit queue has room for one more commit of size {@code bytes}. While it
   * has none, the node must not accept new bundles or read more of its Outbox ([G-4]). Always false
   * once the store is closing.
   */
  boolean hasCapacity(long bytes);

  /** Returns whether there is capacity to keep an incoming bundle until it is executed ([G-4]). */
  default boolean admitsInbound(long sequence) {
    return true;
  }

  /** Loads the durable state of an outgoing stream. Blocks. */
  RecoveredSource loadSource(StreamId stream) throws StoreException;

  /** Loads the durable state of an incoming stream. Blocks. */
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
   * are still available ([EPOCH-4]), unless {@link PayloadEraser} has deleted them. Blocks, so call
   * it on a worker thread.
   */
  Optional<CertifiedBundle> readOutbound(StreamId stream, long sequence) throws StoreException;

  /**
   * Returns the attestation that this replica signed, or was about to sign, for an outbound bundle;
   * empty if there is none or it has been pruned. Attestations of recently quacked bundles are
   * still available. Blocks, so call it on a worker thread.
   */
  Optional<Attestation> readAttested(StreamId stream, long sequence) throws StoreException;
}
