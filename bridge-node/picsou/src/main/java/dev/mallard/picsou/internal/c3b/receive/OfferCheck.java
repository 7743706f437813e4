package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import java.util.OptionalInt;

/**
 * Checks the header of a bundle received from a peer before the expensive hashing and signature
 * verification: its stream, its epoch, the receive window, and whether it duplicates or contradicts
 * a held bundle ([RECV-1]).
 */
public final class OfferCheck {
  private final StreamId stream;
  private final StakeTables sources;
  private final StakeTable newest;
  private final C3bParameters parameters;
  private final HeldBundles held;
  private final AckLimit limit;
  private final SourceProgress progress;

  /**
   * Creates the checks for one stream.
   *
   * @param newest the source's newest validator set, by which {@code progress} indexes replicas
   */
  public OfferCheck(
      StreamId stream,
      StakeTables sources,
      StakeTable newest,
      C3bParameters parameters,
      HeldBundles held,
      AckLimit limit,
      SourceProgress progress) {
    this.stream = stream;
    this.sources = sources;
    this.newest = newest;
    this.parameters = parameters;
    this.held = held;
    this.limit = limit;
    this.progress = progress;
  }

  /**
   * Returns the highest bundle that this replica accepts now. It is at most {@link
   * AckLimit#receiveWindow} beyond the cumulative ack number, and does not take this replica more
   * than {@link AckLimit#heldAhead} beyond the last executed bundle ([G-4]). A bundle that the
   * Inbox has accepted is exempt from the second limit, because nodes must execute its entries. The
   * Inbox bounds the number of such bundles ([AVM-3]).
   */
  public long last() {
    long ahead = Math.max(held.accepted(), held.executed() + limit.heldAhead());
    return Math.min(held.cumulative() + limit.receiveWindow(), Math.max(held.cumulative(), ahead));
  }

  /**
   * Checks, in this order, that a received header belongs to this stream, names a valid epoch, is
   * within the receive window, is not already held, and is consistent with the adjacent held
   * bundles ([RECV-1]).
   */
  public OfferVerdict check(ReplicaId from, BundleHeader header) {
    if (!header.stream().equals(stream)) {
      return new OfferVerdict.Invalid(PeerFault.UNKNOWN_STREAM);
    }
    // Check that the header's epoch covers this sequence number. Skip that if the epoch's validator
    // set is no longer trusted, because a later set may have re-signed the bundle ([EPOCH-8]).
    if (sources.isBelieved(header.epoch())
        && sources.of(header.epoch(), header.sequence()).isEmpty()) {
      boolean isAhead = header.epoch().compareTo(newest.epoch()) > 0;
      return isAhead
          ? new OfferVerdict.Premature()
          : new OfferVerdict.Invalid(PeerFault.UNKNOWN_EPOCH);
    }
    if (header.sequence() > last()) {
      return isBeyondAnyWindow(from, header.sequence())
          ? new OfferVerdict.Invalid(PeerFault.OUTSIDE_WINDOW)
          : new OfferVerdict.Premature();
    }
    if (held.isHeld(header.sequence())) {
      return new OfferVerdict.Held();
    }
    return held.isContinuous(header)
        ? new OfferVerdict.Wanted()
        : new OfferVerdict.Invalid(PeerFault.BROKEN_CONTINUITY);
  }

  /**
   * Returns whether a current source validator sent a bundle that lies outside its send window, as
   * far as this replica can tell. The bundle must be more than {@code windowBundles} beyond each of
   * three numbers: this replica's cumulative ack, the quack frontier that the sender announced, and
   * the quack frontier that a quorum of the source announced. Always false for other peers, such as
   * local ones, which may be arbitrarily far ahead of this replica.
   */
  private boolean isBeyondAnyWindow(ReplicaId from, long sequence) {
    long frontier = Math.max(held.cumulative(), progress.quacked());
    OptionalInt sender = newest.indexOf(from);
    return sender.isPresent()
        && sequence - parameters.windowBundles()
            > Math.max(frontier, progress.quackedOf(sender.getAsInt()));
  }
}
