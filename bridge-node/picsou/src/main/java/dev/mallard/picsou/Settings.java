package dev.mallard.picsou;

import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.host.Instruments;
import dev.mallard.picsou.internal.log.MemoryJournal;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The checked values of a {@link Picsou.Builder}. */
record Settings(
    MemberKey key,
    Cluster local,
    Cluster remote,
    Optional<Path> folder,
    Protection protection,
    Endpoint endpoint,
    String listenHost,
    long quacked,
    long applied,
    Instruments instruments) {

  Settings {
    if (local.id() == remote.id()) {
      throw new IllegalArgumentException("both clusters have the id " + local.id());
    }
    if (local.index() == 0 && remote.index() == 0) {
      Cluster.requireDistinctEndpoints(
          Stream.concat(local.members().stream(), remote.members().stream()).toList());
    }
    requireTolerated(protection, local);
    requireTolerated(protection, remote);
    requireInForce("local", local, quacked);
    requireInForce("remote", remote, applied);
  }

  private static void requireInForce(String side, Cluster cluster, long resumed) {
    if (cluster.index() > resumed) {
      throw new IllegalArgumentException(
          ("the " + side + " members are those of entry " + cluster.index())
              + (", but the replica resumes after entry " + resumed)
              + ": give the first members, or those of the snapshot that you pass to resume()");
    }
  }

  /** Checks that a change of members belongs to the given cluster, and suits the protection. */
  void requireChangeOf(Cluster first, Cluster next) {
    if (next.id() != first.id()) {
      throw new IllegalArgumentException(
          "expected the members of cluster " + first.id() + ", got those of " + next.id());
    }
    requireTolerated(protection, next);
  }

  private static void requireTolerated(Protection protection, Cluster cluster) {
    if (!protection.isSigned() && cluster.byzantineStake() > 0) {
      throw new IllegalArgumentException(
          "cluster "
              + cluster.id()
              + " may have Byzantine members, so it needs signatures and TLS");
    }
  }

  /** Returns the limit on the size of the retained entries, and on that of the unconfirmed ones. */
  long keptBytesMax() {
    return folder.isPresent() ? Long.MAX_VALUE : MemoryJournal.RETAINED_BYTES_MAX;
  }

  StreamId outgoing() {
    return new StreamId(new RsmId(local.id()), new RsmId(remote.id()));
  }

  StreamId incoming() {
    return outgoing().reverse();
  }
}
