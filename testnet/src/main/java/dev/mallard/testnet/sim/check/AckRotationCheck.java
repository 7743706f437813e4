package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.HamiltonApportionment;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;

/**
 * Checks that, in a fault-free run, every destination replica sends an ack to every source replica
 * of a stream that has bundles ([ACK-2]). This includes destination replicas with too little stake
 * for a slot in the send schedule ([SCHED-4]).
 */
final class AckRotationCheck extends PairCheck {
  private final int[][] slots = new int[2][];
  private final boolean[][] hasAcked;

  AckRotationCheck(ChainPair pair) {
    super(pair);
    this.hasAcked = new boolean[plan.nodes()][plan.nodes()];
    for (int side = 0; side < 2; side++) {
      StakeTable table = plan.table(side);
      slots[side] = HamiltonApportionment.slots(table.stakes(), plan.c3b().quantum());
    }
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.AckMessage) {
      hasAcked[from.node()][to] = true;
      if (slots[from.side()][from.index()] == 0) {
        count(Clause.SCHED_4);
      }
    }
  }

  @Override
  public void onEnd() {
    if (!plan.isFaultless()) {
      return;
    }
    for (int from = 0; from < plan.nodes(); from++) {
      String name = plan.nameOf(from);
      int source = 1 - plan.sideOf(from);
      for (int to : plan.nodesOf(source).toArray()) {
        check(
            Clause.ACK_2,
            hasAcked[from][to] || pair.bundles(source).count() == 0,
            () -> name + " never sent an ack to " + plan.nameOf(to));
      }
    }
  }
}
