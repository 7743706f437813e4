package dev.mallard.operations.flow.audit;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the part of an {@link Audit} that checks one stream, without scanning the tokens' history. A
 * repeated check reads only the entries that are new. Thread-safe.
 *
 * <p>Quotes, commands and a node's check of outcomes all compare a stream's ends with this class.
 * Each caller chooses the endpoints, and decides for how long it trusts a result.
 */
public final class StreamCheck {
  /**
   * The most entry hashes that are remembered between two checks. If more entries are undelivered,
   * the next check reads them again.
   */
  private static final int KNOWN_MAX = 100_000;

  private final Deployment source;
  private final Deployment destination;

  /** The hashes of the entries that were undelivered at the last check, by index. */
  private Map<Long, Hash32> known = Map.of();

  /** Creates the check without sending a request. */
  public StreamCheck(Deployment source, Deployment destination) {
    this.source = source;
    this.destination = destination;
  }

  /**
   * Checks that the source chain still has the entries that the destination has executed, in the
   * blocks that validators certified. Returns the fault, or empty if there is none. The block is
   * not checked if the destination cannot find its last certificate quickly.
   *
   * @throws IOException if a chain cannot be read
   */
  public Optional<StreamFault> run() throws IOException {
    Snapshot executing = destination.pin(source.id(), Snapshot.Scope.STREAMS);
    Snapshot sending = ConsistentCut.catchUp(source, executing);
    Optional<StreamFault> mismatch = faultIn(compare(sending, executing));
    return mismatch.isPresent() ? mismatch : sending.findReorg(executing).found();
  }

  /**
   * Checks that the source chain has the entries that the destination has executed, and returns the
   * fault if it does not. Unlike {@link #run}, it does not check for a reorg of their blocks, and
   * so needs no search on an idle stream.
   */
  public Optional<StreamFault> compareEntries() throws IOException {
    return faultIn(progress());
  }

  /**
   * Returns how many entries the source has sent and the destination has accepted, and whether the
   * accepted entries match the sent ones. It does not check for a reorg.
   */
  public StreamProgress progress() throws IOException {
    Snapshot executing = destination.pin(source.id(), Snapshot.Scope.STREAMS);
    return compare(ConsistentCut.catchUp(source, executing), executing);
  }

  private synchronized StreamProgress compare(Snapshot sending, Snapshot executing)
      throws IOException {
    SentLog log = new SentLog(sending, executing.streams(), (_, _) -> {});
    known.forEach(log::addHash);
    StreamProgress progress = log.compare();
    if (!progress.isGenuine() && !known.isEmpty()) {
      known = Map.of(); // A reorg may have replaced entries that were not final.
      return compare(sending, executing);
    }
    known =
        progress.isGenuine() && log.undelivered().size() <= KNOWN_MAX
            ? log.undelivered()
            : Map.of();
    if (!progress.isCompared()) {
      throw new IOException(log.gap().orElseThrow());
    }
    return progress;
  }

  private Optional<StreamFault> faultIn(StreamProgress progress) {
    return progress.isGenuine()
        ? Optional.empty()
        : Optional.of(StreamFault.ofEntries(progress, source.label(), destination.label()));
  }
}
