package dev.mallard.c3b.receive;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.PeerFault;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import java.util.OptionalInt;

/**
 * Runs the checks of [RECV-1] on a bundle received from a peer that need neither hashing nor
 * signature verification, cheapest first.
 */
public final class OfferCheck {
  private final StreamId stream;
  private final StakeTables sources;
  private final StakeTable newest;
  private final C3bParameters parameters;
  private final HeldBundles held;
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
      SourceProgress progress) {
    this.stream = stream;
    this.sources = sources;
    this.newest = newest;
    this.parameters = parameters;
    this.held = held;
    this.progress = progress;
  }

  /**
   * Returns the highest bundle that this replica accepts now. It is within the window and not too
   * far ahead of the local chain's execution ([G-4]).
   */
  public long last() {
    return Math.min(
        held.cumulative() + parameters.windowBundles(),
        Math.max(held.cumulative(), held.executed() + parameters.heldAheadBundles()));
  }

  /**
   * Checks a received header's stream and epoch, then the window, duplicates and continuity, in the
   * order of [RECV-1].
   */
  public OfferVerdict check(ReplicaId from, BundleHeader header) {
    if (!header.stream().equals(stream)) {
      return new OfferVerdict.Invalid(PeerFault.UNKNOWN_STREAM);
    }
    // A bundle of an epoch that is no longer trusted skips this check, because the trusted
    // validators can re-sign it ([EPOCH-8]).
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
   * Returns whether a source replica sent a bundle more than one window beyond the last bundle that
   * it announced as quacked, which a correct one never does. Always false for a local peer, which
   * may be arbitrarily far ahead of this replica.
   */
  private boolean isBeyondAnyWindow(ReplicaId from, long sequence) {
    long frontier = Math.max(held.cumulative(), progress.quacked());
    OptionalInt sender = newest.indexOf(from);
    return sender.isPresent()
        && sequence - parameters.windowBundles()
            > Math.max(frontier, progress.quackedOf(sender.getAsInt()));
  }
}
