package dev.mallard.c3b.receive;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.PeerFault;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import java.util.OptionalInt;

/** The checks of [RECV-1] that need no hashing and no signature, in their order, cheapest first. */
public final class OfferCheck {
  private final StreamId stream;
  private final StakeTables sources;
  private final StakeTable newest;
  private final C3bParameters parameters;
  private final HeldBundles held;
  private final SourceProgress progress;

  /**
   * A check of one stream.
   *
   * @param newest of the source's tables, which {@code progress} is of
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
   * The last bundle that is taken: within the window, and not too far ahead of the local chain
   * ([G-4]).
   */
  public long last() {
    return Math.min(
        held.cumulative() + parameters.windowBundles(),
        Math.max(held.cumulative(), held.executed() + parameters.heldAheadBundles()));
  }

  /** The checks of [RECV-1] that need no hashing, in their order. */
  public OfferVerdict check(ReplicaId from, BundleHeader header) {
    if (!header.stream().equals(stream)) {
      return new OfferVerdict.False(PeerFault.UNKNOWN_STREAM);
    }
    // Where those who certified it are believed no more, whoever is says what it is ([EPOCH-8]).
    if (sources.isBelieved(header.epoch())
        && sources.of(header.epoch(), header.sequence()).isEmpty()) {
      boolean isAhead = header.epoch().compareTo(newest.epoch()) > 0;
      return isAhead ? new OfferVerdict.Useless() : new OfferVerdict.False(PeerFault.UNKNOWN_EPOCH);
    }
    if (header.sequence() > last()) {
      return isBeyondAnyWindow(from, header.sequence())
          ? new OfferVerdict.False(PeerFault.OUTSIDE_WINDOW)
          : new OfferVerdict.Useless();
    }
    if (held.isHeld(header.sequence())) {
      return new OfferVerdict.Held();
    }
    return held.isContinuous(header)
        ? new OfferVerdict.Wanted()
        : new OfferVerdict.False(PeerFault.BROKEN_CONTINUITY);
  }

  /**
   * A replica of the source never sends beyond its own quack frontier and the window. A local peer
   * may be ahead of this replica by more than this replica can know.
   */
  private boolean isBeyondAnyWindow(ReplicaId from, long sequence) {
    long frontier = Math.max(held.cumulative(), progress.quacked());
    OptionalInt sender = newest.indexOf(from);
    return sender.isPresent()
        && sequence - parameters.windowBundles()
            > Math.max(frontier, progress.quackedOf(sender.getAsInt()));
  }
}
