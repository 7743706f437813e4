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
 * What the runtime wants of the disk. Any thread; never blocks but for {@code load} and {@code
 * read}.
 */
public interface Journal {
  /**
   * Makes changes durable, all or none. Concurrent commits share fsyncs ([RECV-3]); they become
   * durable in the order of the calls.
   *
   * @return completes after the fsync, on the journal's thread; fails with {@link StoreException}
   *     when the disk refuses, and then every later commit fails too: nothing may be acknowledged
   *     on a sick disk. Fails with {@link ConflictingWriteException}, and changes nothing, when
   *     what is durable forbids it ([CERT-1]). Is never refused for lack of room: the windows bound
   *     what a node does itself, if it takes nothing from outside without {@link #hasRoom}
   */
  CompletableFuture<Void> commit(List<StoreWrite> writes);

  /**
   * Whether the disk keeps up, so that work from outside may be taken that leads to commits of so
   * many bytes ([G-4]); never again once the store closes.
   */
  boolean hasRoom(long bytes);

  /** The source side of a stream as it was last durable. Blocks. */
  RecoveredSource loadSource(StreamId stream) throws StoreException;

  /** The destination side of a stream as it was last durable. Blocks. */
  RecoveredDestination loadDestination(StreamId stream) throws StoreException;

  /**
   * Who certifies a stream from where on, as far as that has changed; oldest first ([EPOCH-1]).
   * Blocks.
   */
  List<EpochStart> loadStakes(StreamId stream) throws StoreException;

  /** An inbound bundle, if it is on disk. Blocks; for a worker thread. */
  Optional<CertifiedBundle> readInbound(StreamId stream, long sequence) throws StoreException;

  /**
   * An own bundle with its certificate, if both are on disk; also one that was quacked not too long
   * ago ([EPOCH-4]). Blocks; for a worker thread.
   */
  Optional<CertifiedBundle> readOutbound(StreamId stream, long sequence) throws StoreException;

  /**
   * What this replica attested, or was to attest, of an own bundle not too long ago; also where it
   * was quacked before. Blocks; for a worker thread.
   */
  Optional<Attestation> readAttested(StreamId stream, long sequence) throws StoreException;
}
