package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.internal.Backoff;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Asks local peers for the next bundles when the stream stalls without an announced quack
 * ([LOG-1]). An application has no Inbox, so a replica learns of a change of members only from the
 * stream. Its peers also do not broadcast a resent bundle that they have applied.
 */
final class UnquackedFetch {
  /** Few, because nothing is known about their size, and the request may be repeated. */
  private static final int BUNDLES_MAX = 16;

  private final StreamId stream;
  private final Topology topology;
  private final C3bParameters parameters;
  private final PeerTransport peers;
  private final LongSupplier announced;
  private long requestedUpTo;
  private long requestedAtMillis = Long.MIN_VALUE;
  private long lastHeld = -1;
  private long advancedAtMillis;
  private long completeAtMillis;
  private long stallMillis;
  private int turn;

  /**
   * Creates the fetcher of one stream.
   *
   * @param announced returns the last bundle that the source has announced as certified
   */
  UnquackedFetch(ReplicaValues values, PeerTransport peers, LongSupplier announced) {
    this.announced = announced;
    this.stallMillis = values.c3b().lossTimeoutMillisInitial();
    this.stream = values.incoming();
    this.topology = values.topology();
    this.parameters = values.c3b();
    this.peers = peers;
  }

  void onTick(long nowMillis, long held, long executed) {
    if (held != lastHeld) {
      lastHeld = held;
      advancedAtMillis = nowMillis;
    }
    if (announced.getAsLong() <= held) {
      completeAtMillis = nowMillis;
      stallMillis = parameters.lossTimeoutMillisInitial();
    }
    // A peer serves one request in each ack interval.
    long pauseMillis =
        held < requestedUpTo
            ? parameters.lossTimeoutMillisInitial()
            : 2L * parameters.ackIntervalMillis();
    long count = Math.min(BUNDLES_MAX, executed + parameters.heldAheadBundles() - held);
    if (count <= 0 || nowMillis < requestedAtMillis + pauseMillis || !isNeeded(nowMillis, held)) {
      return;
    }
    List<ReplicaId> holders = topology.localPeers().stream().filter(peers::isDependable).toList();
    if (!holders.isEmpty()) {
      turn = (turn + 1) % holders.size();
      peers.send(holders.get(turn), new PeerMessage.FetchMessage(stream, held + 1, (int) count));
      requestedUpTo = held + count;
      if (isStalled(nowMillis)) {
        // In a backlog the bundles are merely queued, and their copies would lengthen the queue.
        stallMillis = Backoff.next(stallMillis, parameters.lossTimeoutMillisMax());
      }
      requestedAtMillis = nowMillis;
    }
  }

  /**
   * A connected member may be Byzantine and announce nothing, so a long silence is also a reason.
   */
  private boolean isNeeded(long nowMillis, long held) {
    boolean hasFullResponse =
        held == requestedUpTo
            && held != announced.getAsLong()
            && nowMillis < requestedAtMillis + parameters.lossTimeoutMillisInitial();
    long silentMillis = nowMillis - Math.max(advancedAtMillis, requestedAtMillis);
    return hasFullResponse
        || isStalled(nowMillis)
        || silentMillis >= parameters.lossTimeoutMillisMax()
        || !canSourceAnnounce();
  }

  private boolean isStalled(long nowMillis) {
    return nowMillis - Math.max(completeAtMillis, Math.max(advancedAtMillis, requestedAtMillis))
        >= stallMillis;
  }

  private boolean canSourceAnnounce() {
    StakeTable source = topology.remoteTable();
    Quorum quorum = new Quorum(source);
    StakeTally connected = quorum.newTally();
    for (int i = 0; i < source.size(); i++) {
      if (peers.isDependable(source.replica(i))) {
        connected.add(i);
      }
    }
    return quorum.isAnnouncement(connected.stake());
  }
}
