package dev.mallard.bridge.flow.audit;

import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.Snapshot;
import dev.mallard.bridge.family.model.audit.StreamFault;
import dev.mallard.bridge.family.model.audit.StreamProgress;
import java.io.IOException;
import java.util.Optional;

/**
 * Runs the part of an {@link Audit} that checks one stream, without scanning the tokens' history.
 */
public final class StreamCheck {
  private StreamCheck() {}

  /**
   * Checks that the source chain still has the entries that the destination has executed, in the
   * blocks that validators certified. Returns the fault, or empty if there is none. The block is
   * not checked if the destination cannot find its last certificate quickly.
   *
   * @throws IOException if a chain cannot be read
   */
  public static Optional<StreamFault> run(Deployment source, Deployment destination)
      throws IOException {
    Snapshot executing = destination.pin(source.id(), Snapshot.Scope.STREAMS);
    Snapshot sending = ConsistentCut.catchUp(source, executing);
    Optional<StreamFault> mismatch = compare(sending, executing);
    return mismatch.isPresent() ? mismatch : sending.findReorg(executing).found();
  }

  /** Like {@link #run}, but leaves out the blocks, and so needs no search on an idle stream. */
  public static Optional<StreamFault> compareEntries(Deployment source, Deployment destination)
      throws IOException {
    Snapshot executing = destination.pin(source.id(), Snapshot.Scope.STREAMS);
    return compare(ConsistentCut.catchUp(source, executing), executing);
  }

  private static Optional<StreamFault> compare(Snapshot sending, Snapshot executing)
      throws IOException {
    SentLog log = new SentLog(sending, executing.streams(), (_, _) -> {});
    StreamProgress progress = log.compare();
    if (!progress.isCompared()) {
      throw new IOException(log.gap().orElseThrow());
    }
    return progress.isGenuine()
        ? Optional.empty()
        : Optional.of(
            StreamFault.ofEntries(
                progress, sending.deployment().label(), executing.deployment().label()));
  }
}
