package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.FinalizedBundles;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.BitSet;
import java.util.stream.LongStream;

/**
 * Checks the quacks that source replicas share ([QUACK-3]): each must have a valid proof and, in a
 * fault-free run, go to each peer only once. Runs in which the validators change are exempt.
 *
 * <p>A large source uses collectors: replicas that gather a bundle's acks and share the resulting
 * quack. In a fault-free run with collectors, this class also checks that acks go to them
 * ([ACK-3]), by limiting the acks that each source replica receives. The limit grows with the
 * number of bundles for which that replica is a collector, and with the number of bundles and
 * announcements that it sends. Acks from a destination replica that ever fell behind are exempt.
 */
final class AckRouteCheck extends PairCheck {
  private final int nodes;
  private final long[] acks;
  private final long[] requests;
  private final long[] shared;
  private final BitSet wasBehind = new BitSet();

  AckRouteCheck(ChainPair pair) {
    super(pair);
    this.nodes = plan.nodes();
    this.acks = new long[nodes * nodes];
    this.requests = new long[nodes * nodes];
    this.shared = new long[nodes * nodes];
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    int link = from.node() * nodes + to;
    if (message instanceof PeerMessage.AckMessage
        && now() > connectedBy + 2 * SimReplica.IDLE_TICK_MILLIS) {
      acks[link]++;
    } else if (message instanceof PeerMessage.QuackMessage quack && plan.hasFixedValidators()) {
      long quacked = quack.proof().quacked();
      StakeTable signers = plan.table(1 - from.side());
      check(
          Clause.QUACK_3,
          quack.proof().isValid(signers, pair.ackDigest(from.side()), pair.world().scheme),
          () -> from.name() + " shares a quack for " + quacked + " with an invalid proof");
      check(
          Clause.QUACK_3,
          quacked > shared[link] || !plan.isFaultless(),
          () -> from.name() + " shares the quack for " + quacked + " again");
      shared[link] = quacked;
    }
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    BridgeReplica running = to.replica();
    long quacked =
        switch (message) {
          case PeerMessage.AnnounceMessage announce -> announce.quacked();
          case PeerMessage.BundleMessage bundle when !to.isLocal(from) -> bundle.quacked();
          default -> -1;
        };
    if (quacked >= 0 && running != null) {
      requests[to.node() * nodes + from]++;
      if (quacked > running.destination().core().held()) {
        wasBehind.set(to.node());
      }
    }
  }

  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    if (plan.isFaultless()) {
      long next = running.destination().core().held() + 1;
      FinalizedBundles source = pair.bundles(1 - replica.side());
      long timeout = 2L * plan.c3b().lossTimeoutMillisInitial();
      if (next <= source.count() && now() - source.finalizedAt(next) >= timeout) {
        wasBehind.set(replica.node());
      }
    }
  }

  @Override
  public void onEnd() {
    for (int to = 0; to < nodes && plan.isFaultless(); to++) {
      if (plan.hasCollectors(plan.sideOf(to))) {
        checkAcksTo(to);
      }
    }
  }

  /**
   * Checks how many acks each destination replica sent to source replica {@code to}, except for
   * replicas that fell behind. The limit is the sum of:
   *
   * <ul>
   *   <li>two at the start;
   *   <li>two per bundle for which {@code to} is a collector: when the bundle is on disk, and when
   *       the cumulative ack reaches it;
   *   <li>one per bundle or announcement received from {@code to};
   *   <li>one per heartbeat interval.
   * </ul>
   */
  private void checkAcksTo(int to) {
    int side = plan.sideOf(to);
    long collected =
        LongStream.rangeClosed(1, pair.bundles(side).count())
            .filter(k -> pair.schedule(side).collectors(k).contains(plan.indexOf(to)))
            .count();
    long heartbeats = now() / plan.c3b().heartbeatMillis() + 1;
    plan.nodesOf(1 - side)
        .filter(from -> !wasBehind.get(from))
        .forEach(from -> {
          long sent = acks[from * nodes + to];
          long limit = 2 + 2 * collected + requests[from * nodes + to] + heartbeats;
          check(
              Clause.ACK_3,
              sent <= limit,
              () ->
                  text(
                      "%s sent too many acks to %s: %s, limit %s",
                      plan.nameOf(from), plan.nameOf(to), sent, limit));
        });
  }
}
