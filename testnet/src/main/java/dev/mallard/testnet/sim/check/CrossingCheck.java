package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the bundles that cross between the chains. They must follow the schedule ([SEND-1],
 * [SCHED-2]), stay within the window ([SEND-2]), carry a valid certificate ([CERT-2]), and in a
 * fault-free run cross only once ([G-5], [LOSS-1]). In a fault-free run, the receiver must also
 * forward each bundle once to each of its local peers. One extra copy is allowed per fetch request,
 * because on a slow network a peer may fetch a bundle that is already on its way. {@link
 * ServingCheck} verifies that the recipient requested each extra copy.
 */
final class CrossingCheck extends PairCheck {
  private record SourceFetch(int by, int of, long sequence) {}

  private static final class Sends {
    int crossings;
    int localCopies;
    int fetches;
  }

  private final BitSet[] reportedMissing;
  private final List<Map<Long, Sends>> sends = List.of(new HashMap<>(), new HashMap<>());

  /**
   * The bundles that replicas have requested from the source, because no local peer holds them
   * ([EPOCH-4]).
   */
  private final Set<SourceFetch> sourceFetches = new HashSet<>();

  CrossingCheck(ChainPair pair) {
    super(pair);
    this.reportedMissing = new BitSet[plan.nodes()];
    Arrays.setAll(reportedMissing, node -> new BitSet());
    count(Clause.SCHED_1);
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    switch (message) {
      case PeerMessage.BundleMessage bundle -> {
        if (plan.sideOf(to) == from.side()) {
          onLocalCopy(from, bundle);
        } else {
          onCrossing(from, to, bundle);
        }
      }
      case PeerMessage.AnnounceMessage announce -> {
        count(Clause.SEND_3);
        check(
            Clause.SEND_3,
            announce.quacked() <= announce.top()
                && announce.top() <= pair.bundles(from.side()).count(),
            () -> from.name() + " announces " + announce);
      }
      case PeerMessage.FetchMessage fetch -> {
        count(Clause.GC_2);
        for (int i = 0; i < fetch.count(); i++) {
          sendsOf(1 - from.side(), fetch.from() + i).fetches++;
        }
      }
      default -> {}
    }
  }

  private void onLocalCopy(SimReplica from, PeerMessage.BundleMessage message) {
    BundleHeader header = message.bundle().header();
    count(Clause.RECV_2);
    sendsOf(1 - from.side(), header.sequence()).localCopies++;
  }

  private void onCrossing(SimReplica from, int to, PeerMessage.BundleMessage message) {
    BundleHeader header = message.bundle().header();
    long sequence = header.sequence();
    check(
        Clause.CERT_2,
        pair.verifier(1 - from.side()).isValid(message.bundle().proof()),
        () -> from.name() + " sends bundle " + sequence + " with an invalid certificate");
    if (message.quacked() == 0
        && sourceFetches.contains(new SourceFetch(to, from.node(), sequence))) {
      check(
          Clause.G_5,
          !plan.isFaultless(),
          () -> from.name() + " serves bundle " + sequence + " again in a fault-free run");
      return;
    }
    SendPair ends = new SendPair(from.index(), plan.indexOf(to));
    List<SendPair> pairs = pair.schedule(from.side()).pairs(sequence);
    boolean isSubstitute = Substitutes.isSubstitute(from, to, sequence);
    count(Clause.SCHED_5);
    check(
        Clause.SEND_1,
        pairs.contains(ends) || isSubstitute || !plan.hasFixedValidators(),
        () ->
            text(
                "%s sends bundle %s to %s, but this pair is not in the bundle's schedule",
                from.name(), sequence, plan.nameOf(to)));
    check(
        Clause.SEND_2,
        sequence <= message.quacked() + plan.c3b().windowBundles(),
        () ->
            from.name()
                + " sends bundle "
                + sequence
                + " beyond the window; quacked: "
                + message.quacked());
    Sends counts = sendsOf(from.side(), sequence);
    counts.crossings++;
    if (plan.hasFixedValidators()) {
      onRepeat(from, sequence, ends, counts, isSubstitute);
    }
  }

  /**
   * Records the bundles that a destination replica requests from a source replica, or reports to it
   * as missing.
   */
  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (message instanceof PeerMessage.FetchMessage fetch && !to.isLocal(from)) {
      long last = Math.min(fetch.from() + fetch.count() - 1L, pair.bundles(to.side()).count());
      for (long k = Math.max(1, fetch.from()); k <= last; k++) {
        sourceFetches.add(new SourceFetch(from, to.node(), k));
      }
    }
    if (message instanceof PeerMessage.AckMessage ack && pair.replica(from).isHonest()) {
      long p = ack.ack().cumulative();
      for (int i = 0; i < ack.phi().length(); i++) {
        if (!ack.phi().isHeld(i)) {
          reportedMissing[to.node()].set(Math.toIntExact(p + 1 + i));
        }
      }
    }
  }

  private void onRepeat(
      SimReplica from, long sequence, SendPair ends, Sends counts, boolean isSubstitute) {
    SendPair first = pair.schedule(from.side()).firstPair(sequence);
    if (counts.crossings == 1 && ends.equals(first)) {
      count(Clause.SCHED_2);
      return;
    }
    count(isSubstitute ? Clause.DLV_5 : Clause.LOSS_2);
    check(
        Clause.LOSS_1,
        ends.equals(first)
            || isSubstitute
            || reportedMissing[from.node()].get(Math.toIntExact(sequence)),
        () ->
            text(
                "%s resends bundle %s, which no honest replica reported as missing",
                from.name(), sequence));
    check(
        Clause.LOSS_1,
        !pair.isLossless(),
        () -> from.name() + " resends bundle " + sequence + " although nothing was lost");
  }

  private Sends sendsOf(int side, long sequence) {
    return sends.get(side).computeIfAbsent(sequence, ignored -> new Sends());
  }

  @Override
  public void onEnd() {
    for (int side = 0; side < 2 && plan.isFaultless(); side++) {
      int peers = plan.table(1 - side).size() - 1;
      for (long k = 1; k <= pair.bundles(side).count(); k++) {
        Sends counts = sendsOf(side, k);
        long sequence = k;
        check(
            Clause.G_5,
            counts.crossings == 1
                && counts.localCopies >= peers
                && counts.localCopies <= peers + counts.fetches,
            () ->
                text(
                    "bundle %s crossed %s times, with %s local copies for %s peers",
                    sequence, counts.crossings, counts.localCopies, peers));
      }
    }
  }
}
