package dev.mallard.testnet.sim.check;

import dev.mallard.c3b.StreamSender;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.replica.BridgeReplica;
import dev.mallard.store.journal.RecoveredDestination;
import dev.mallard.store.journal.RecoveredSource;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.Pair;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How often a bundle may be sent again ([SCHED-3], [LOSS-2]). A sender's sends of one bundle go on
 * along the walk, each in a later round than the one before, and every round before the one at hand
 * has taken the shortest time-out and the time between two acks. What it carries in the place of
 * others comes on top, once with each receiver ([DLV-5]). So no sender sends more often than rounds
 * fit into the time, and none repeats a pair or runs ahead to a later one.
 */
final class ResendOrderCheck extends PairCheck {
  /** A bundle at one sender, in one life of its process. */
  private static final class Walk {
    final long inFlightSince;
    final Set<SendPair> substituted = new HashSet<>();
    long round = -1;

    Walk(long inFlightSince) {
      this.inFlightSince = inFlightSince;
    }
  }

  /** What one sender has in flight or had, by bundle. */
  private static final class Walks {
    final Map<Long, Walk> bySequence = new HashMap<>();
    long known;
  }

  private final long roundMillisMin;
  private final List<Walks> ofNodes = new ArrayList<>();

  ResendOrderCheck(Pair pair) {
    super(pair);
    C3bParameters c3b = plan.c3b();
    this.roundMillisMin = c3b.lossTimeoutMillisMin() + c3b.lossConfirmMillis();
    for (int node = 0; node < plan.nodes(); node++) {
      ofNodes.add(new Walks());
    }
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    ofNodes.set(replica.node(), new Walks());
  }

  /** Notes since when bundles are in flight. */
  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    StreamSender sender = running.source().core();
    long last = sender.quacked() + sender.inFlight();
    Walks walks = ofNodes.get(replica.node());
    for (long k = Math.max(walks.known, sender.quacked()) + 1; k <= last; k++) {
      walks.bySequence.computeIfAbsent(k, ignored -> new Walk(now()));
    }
    walks.known = Math.max(walks.known, last);
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.BundleMessage bundle
        && plan.sideOf(to) != from.side()
        && bundle.top() > 0 // what is given again announces nothing
        && plan.isSteady()) {
      onCrossing(from, to, bundle.bundle().header().sequence());
    }
  }

  private void onCrossing(SimReplica from, int to, long sequence) {
    SendPair ends = new SendPair(from.index(), plan.indexOf(to));
    List<SendPair> pairs = pair.schedule(from.side()).pairs(sequence);
    int place = pairs.indexOf(ends);
    long now = now();
    Walk walk =
        ofNodes.get(from.node()).bySequence.computeIfAbsent(sequence, ignored -> new Walk(now));
    if (place < 0 || (Substitutes.isSubstitute(from, to, sequence) && walk.substituted.add(ends))) {
      return; // [SEND-1] is another checker's; whoever stands in does so once
    }
    walk.round = next(walk.round, place, pairs.size());
    long passed = now - walk.inFlightSince;
    if (plan.hasCollectors(from.side()) && !plan.isReleased(from.node(), from.node())) {
      long round = walk.round;
      check(
          Clause.LOSS_3,
          turnMillisMin(round, pairs.size()) <= passed,
          () ->
              text(
                  "%s sends %s at place %s of %s pairs, only %s ms after it came into flight",
                  from.name(), sequence, round, pairs.size(), passed));
      return;
    }
    check(
        Clause.SCHED_3,
        walk.round * roundMillisMin <= passed,
        () ->
            text(
                "%s sends %s in round %s of %s pairs, %s ms after it came into flight; a round takes at least %s ms",
                from.name(), sequence, walk.round, pairs.size(), passed, roundMillisMin));
  }

  /** With collectors: 1, 2, 4 and 8 places a third of a timeout apart, then 8 for each, then 1. */
  private long turnMillisMin(long place, int pairs) {
    long timeout = plan.c3b().lossTimeoutMillisMin();
    if (place >= pairs) {
      return timeout * (2 + place - pairs);
    }
    if (place >= 16) {
      return timeout * (2 + (place - 8) / 8);
    }
    return place == 0 ? 0 : timeout + timeout * (63 - Long.numberOfLeadingZeros(place)) / 3;
  }

  /** The first round behind {@code round} that belongs to the pair at a place of the walk. */
  private static long next(long round, int place, int pairs) {
    long ahead = Math.floorMod(place - (round + 1), (long) pairs);
    return round + 1 + ahead;
  }
}
