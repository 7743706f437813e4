package dev.mallard.testnet.sim.check;

import dev.mallard.c3b.receive.FetchPlan;
import dev.mallard.store.journal.RecoveredDestination;
import dev.mallard.store.journal.RecoveredSource;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.Pair;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Checks the requests of a replica that is catching up. It may fetch only bundles that an honest
 * sender has announced as quacked ([GC-2]). Only a few requests may be outstanding, each to a
 * different peer and for different bundles, until they are served or time out ([CATCH-1]). So one
 * replica's outage causes no burst of traffic for the others.
 */
final class FetchCheck extends PairCheck {
  private record Request(int peer, long from, long to, long at) {
    boolean meets(PeerMessage.FetchMessage fetch) {
      return fetch.from() <= to && fetch.from() + fetch.count() - 1L >= from;
    }
  }

  /** One replica's outstanding requests and received bundles, since its last start. */
  private static final class Asker {
    final List<Request> open = new ArrayList<>();
    final BitSet arrived = new BitSet();
  }

  private final long batch;
  private final long timeoutMillis;
  private final Asker[] askers;
  private final long[] quackedMax = new long[2];

  FetchCheck(Pair pair) {
    super(pair);
    this.batch = plan.c3b().fetchBatchBundles();
    this.timeoutMillis = plan.c3b().lossTimeoutMillisMin();
    this.askers = new Asker[plan.nodes()];
    Arrays.setAll(askers, _ -> new Asker());
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    Asker asker = new Asker();
    destination.held().forEach(header -> asker.arrived.set(Math.toIntExact(header.sequence())));
    askers[replica.node()] = asker;
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (message instanceof PeerMessage.BundleMessage bundle) {
      long sequence = bundle.bundle().header().sequence();
      if (sequence >= 1 && sequence <= pair.bundles(1 - to.side()).count()) {
        askers[to.node()].arrived.set((int) sequence);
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
    long said = quackedMax[1 - from.side()];
    check(
        Clause.GC_2,
        fetch.count() <= batch && fetch.from() + fetch.count() - 1 <= said,
        () -> from.name() + " asks " + fetch + ", honest senders said " + said);
    List<Request> open = askers[from.node()].open;
    open.removeIf(request -> isOver(from, request));
    check(
        Clause.CATCH_1,
        open.size() < FetchPlan.REQUESTS_MAX
            && open.stream().noneMatch(other -> other.peer() == to || other.meets(fetch)),
        () ->
            text(
                "%s asks %s for %s bundles from %s on, and waits for %s",
                from.name(), plan.nameOf(to), fetch.count(), fetch.from(), open));
    open.add(new Request(to, fetch.from(), fetch.from() + fetch.count() - 1L, now()));
  }

  /**
   * Returns whether a request no longer counts as outstanding: it has timed out, its bundles have
   * arrived or been executed, or it went to a remote peer that is no longer a validator.
   */
  private boolean isOver(SimReplica asker, Request request) {
    boolean isForgotten = !asker.isLocal(request.peer()) && !asker.isInOffice(request.peer());
    if (isForgotten || now() - request.at() >= timeoutMillis) {
      return true;
    }
    long executed = pair.contracts(asker.side()).inboxFinalized().sequence();
    long first = Math.max(request.from(), executed + 1);
    return askers[asker.node()].arrived.nextClearBit((int) first) > request.to();
  }
}
