package dev.mallard.testnet.sim.check;

import dev.mallard.c3b.StreamSender;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.replica.BridgeReplica;
import dev.mallard.store.journal.RecoveredDestination;
import dev.mallard.store.journal.RecoveredSource;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks how often a bundle is resent ([SCHED-3], [LOSS-2]). A sender's transmissions of one bundle
 * must follow the bundle's resend order, each in a later round than the last. Every earlier round
 * must have lasted at least the minimum loss timeout plus the time between two acks. In addition, a
 * replica that stands in for a disconnected one may send once to each receiver ([DLV-5]). So no
 * sender sends more often than the elapsed time allows, repeats a pair, or skips ahead to a later
 * pair.
 */
final class ResendOrderCheck extends PairCheck {
  /** The progress of one bundle through its resend order, at one sender since its last start. */
  private static final class ResendProgress {
    final long inFlightSince;
    final Set<SendPair> substituted = new HashSet<>();
    long round = -1;

    ResendProgress(long inFlightSince) {
      this.inFlightSince = inFlightSince;
    }
  }

  /** The progress of each bundle that one sender has or had in flight. */
  private static final class SenderProgress {
    final Map<Long, ResendProgress> bySequence = new HashMap<>();
    long known;
  }

  private final long roundMillisMin;
  private final List<SenderProgress> senders = new ArrayList<>();

  ResendOrderCheck(ChainPair pair) {
    super(pair);
    C3bParameters c3b = plan.c3b();
    this.roundMillisMin = c3b.lossTimeoutMillisMin() + c3b.lossConfirmMillis();
    for (int node = 0; node < plan.nodes(); node++) {
      senders.add(new SenderProgress());
    }
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    senders.set(replica.node(), new SenderProgress());
  }

  /** Records the time at which each bundle is first in flight. */
  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    StreamSender sender = running.source().core();
    long last = sender.quacked() + sender.inFlight();
    SenderProgress senderProgress = senders.get(replica.node());
    for (long k = Math.max(senderProgress.known, sender.quacked()) + 1; k <= last; k++) {
      senderProgress.bySequence.computeIfAbsent(k, ignored -> new ResendProgress(now()));
    }
    senderProgress.known = Math.max(senderProgress.known, last);
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.BundleMessage bundle
        && plan.sideOf(to) != from.side()
        // top(), the sender's highest certified bundle, is 0 in a bundle served on request.
        && bundle.top() > 0
        && plan.hasFixedValidators()) {
      onCrossing(from, to, bundle.bundle().header().sequence());
    }
  }

  private void onCrossing(SimReplica from, int to, long sequence) {
    SendPair ends = new SendPair(from.index(), plan.indexOf(to));
    List<SendPair> pairs = pair.schedule(from.side()).pairs(sequence);
    int position = pairs.indexOf(ends);
    long now = now();
    ResendProgress progress =
        senders
            .get(from.node())
            .bySequence
            .computeIfAbsent(sequence, ignored -> new ResendProgress(now));
    if (position < 0
        || (Substitutes.isSubstitute(from, to, sequence) && progress.substituted.add(ends))) {
      return; // Another checker covers [SEND-1], and a substitute's first send uses no round.
    }
    progress.round = nextRound(progress.round, position, pairs.size());
    long elapsedMillis = now - progress.inFlightSince;
    if (plan.hasCollectors(from.side()) && !plan.usesOlderWireVersion(from.node(), from.node())) {
      long round = progress.round;
      check(
          Clause.LOSS_3,
          turnMillisMin(round, pairs.size()) <= elapsedMillis,
          () ->
              text(
                  "%s sends bundle %s at position %s of %s pairs, only %s ms after it entered the"
                      + " send window",
                  from.name(), sequence, round, pairs.size(), elapsedMillis));
      return;
    }
    check(
        Clause.SCHED_3,
        progress.round * roundMillisMin <= elapsedMillis,
        () ->
            text(
                "%s sends bundle %s in round %s of %s pairs, %s ms after it entered the send"
                    + " window; a round takes at least %s ms",
                from.name(),
                sequence,
                progress.round,
                pairs.size(),
                elapsedMillis,
                roundMillisMin));
  }

  /**
   * Returns the earliest time, in milliseconds after the bundle is first in flight, at which a
   * position in the resend order is due with collectors. After the timeout, groups of 1, 2, 4 and 8
   * pairs are due a third of a timeout apart, then 8 per timeout, and after the last pair one per
   * timeout.
   */
  private long turnMillisMin(long position, int pairs) {
    long timeout = plan.c3b().lossTimeoutMillisMin();
    if (position >= pairs) {
      return timeout * (2 + position - pairs);
    }
    if (position >= 16) {
      return timeout * (2 + (position - 8) / 8);
    }
    return position == 0 ? 0 : timeout + timeout * (63 - Long.numberOfLeadingZeros(position)) / 3;
  }

  /**
   * Returns the first round after {@code round} that belongs to the pair at the given position in
   * the resend order.
   */
  private static long nextRound(long round, int position, int pairs) {
    long ahead = Math.floorMod(position - (round + 1), (long) pairs);
    return round + 1 + ahead;
  }
}
