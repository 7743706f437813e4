package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.receive.FetchPlan;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Checks the requests of a replica that is catching up. It may fetch only bundles that an honest
 * sender has announced as quacked ([GC-2]). It may have only a few requests outstanding, each to a
 * different peer and for different bundles; a request is outstanding until it is served or times
 * out ([CATCH-1]). These limits keep a replica that returns from an outage from flooding its peers.
 */
final class FetchCheck extends PairCheck {
  private record Request(int peer, long from, long to, long at) {
    boolean overlaps(PeerMessage.FetchMessage fetch) {
      return fetch.from() <= to && fetch.from() + fetch.count() - 1L >= from;
    }
  }

  /** One replica's outstanding requests and received bundles, since its last start. */
  private static final class Requester {
    final List<Request> open = new ArrayList<>();
    final BitSet arrived = new BitSet();
  }

  private final long batch;
  private final long timeoutMillis;
  private final Requester[] requesters;
  private final long[] quackedMax = new long[2];

  FetchCheck(ChainPair pair) {
    super(pair);
    this.batch = plan.c3b().fetchBatchBundles();
    this.timeoutMillis = plan.c3b().lossTimeoutMillisMin();
    this.requesters = new Requester[plan.nodes()];
    Arrays.setAll(requesters, _ -> new Requester());
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    Requester requester = new Requester();
    destination.held().forEach(header -> requester.arrived.set(Math.toIntExact(header.sequence())));
    requesters[replica.node()] = requester;
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (message instanceof PeerMessage.BundleMessage bundle) {
      long sequence = bundle.bundle().header().sequence();
      if (sequence >= 1 && sequence <= pair.bundles(1 - to.side()).count()) {
        requesters[to.node()].arrived.set((int) sequence);
      }
    }
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    switch (message) {
      case PeerMessage.AnnounceMessage announce ->
          quackedMax[from.side()] = Math.max(quackedMax[from.side()], announce.quacked());
      case PeerMessage.BundleMessage bundle ->
          quackedMax[from.side()] = Math.max(quackedMax[from.side()], bundle.quacked());
      case PeerMessage.FetchMessage fetch -> onFetch(from, to, fetch);
      default -> {}
    }
  }

  private void onFetch(SimReplica from, int to, PeerMessage.FetchMessage fetch) {
    long announced = quackedMax[1 - from.side()];
    check(
        Clause.GC_2,
        fetch.count() <= batch && fetch.from() + fetch.count() - 1 <= announced,
        () ->
            from.name()
                + " requests "
                + fetch
                + "; highest quack announced by honest senders: "
                + announced);
    List<Request> open = requesters[from.node()].open;
    open.removeIf(request -> isFinished(from, request));
    check(
        Clause.CATCH_1,
        open.size() < FetchPlan.REQUESTS_MAX
            && open.stream().noneMatch(other -> other.peer() == to || other.overlaps(fetch)),
        () ->
            text(
                "%s asks %s for %s bundles starting at %s, with these requests outstanding: %s",
                from.name(), plan.nameOf(to), fetch.count(), fetch.from(), open));
    open.add(new Request(to, fetch.from(), fetch.from() + fetch.count() - 1L, now()));
  }

  /**
   * Returns whether a request no longer counts as outstanding: it has timed out, its bundles have
   * arrived or been executed, or it went to a remote peer that is no longer a validator.
   */
  private boolean isFinished(SimReplica requester, Request request) {
    boolean isForgotten =
        !requester.isLocal(request.peer()) && !requester.isCurrentValidator(request.peer());
    if (isForgotten || now() - request.at() >= timeoutMillis) {
      return true;
    }
    long executed = pair.contracts(requester.side()).inboxFinalized().sequence();
    long first = Math.max(request.from(), executed + 1);
    return requesters[requester.node()].arrived.nextClearBit((int) first) > request.to();
  }
}
