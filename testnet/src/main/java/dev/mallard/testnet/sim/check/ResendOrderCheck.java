package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that no replica resends a bundle too early or out of order ([SCHED-3], [LOSS-2]). The
 * schedule gives each bundle a cyclic list of sender-receiver pairs, and each attempt to transmit
 * the bundle uses the next pair. A replica may make attempt n only after all earlier attempts have
 * had time to fail. Without collectors, each takes at least the minimum loss timeout plus the time
 * to confirm the loss. As an exception, a sender that replaces a disconnected replica may send once
 * to each receiver at any time ([DLV-5]).
 */
final class ResendOrderCheck extends PairCheck {
  /**
   * Records when one bundle entered a sender's send window, and which attempts to transmit it the
   * sender has made since its last start.
   */
  private static final class ResendProgress {
    final long inFlightSince;
    final Set<SendPair> substituted = new HashSet<>();
    long round = -1;

    ResendProgress(long inFlightSince) {
      this.inFlightSince = inFlightSince;
    }
  }

  /** One sender's {@link ResendProgress} for each bundle that has entered its send window. */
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

  /** Records the time at which each bundle enters the replica's send window. */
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
        // Skip responses to fetch requests. They have 0 in top(), which otherwise
        // gives the sender's highest certified bundle.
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
      // Another checker reports sends that are not in the schedule ([SEND-1]). The first send
      // in place of a disconnected replica does not count as a resend attempt.
      return;
    }
    progress.round = nextRound(progress.round, position, pairs.size());
    long elapsedMillis = now - progress.inFlightSince;
    if (plan.hasCollectors(from.side())) {
      long round = progress.round;

      check(
          Clause.LOSS_3,
          attemptMillisMin(round, pairs.size()) <= elapsedMillis,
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
   * Returns a lower bound on the milliseconds from a bundle's entry into the send window to its
   * transmission attempt number {@code position}, in a validator set with collectors. Attempt 0 is
   * due at once. With T as the minimum loss timeout, groups of 1, 2, 4 and 8 attempts follow T/3
   * apart, starting at T, and then 8 attempts per T. For attempts after all {@code pairs} scheduled
   * sender-receiver pairs have been tried, the bound restarts at 2T and grows by T per attempt.
   */
  private long attemptMillisMin(long position, int pairs) {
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
   * Returns the lowest number above {@code round} that equals {@code position} modulo {@code
   * pairs}. Transmission attempts cycle through a bundle's sender-receiver pairs, so this is the
   * next attempt that uses the pair at {@code position}.
   */
  private static long nextRound(long round, int position, int pairs) {
    long ahead = Math.floorMod(position - (round + 1), (long) pairs);
    return round + 1 + ahead;
  }
}
