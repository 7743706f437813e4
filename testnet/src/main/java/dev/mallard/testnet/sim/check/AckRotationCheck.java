package dev.mallard.testnet.sim.check;

import dev.mallard.stake.HamiltonApportionment;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.Pair;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.wire.PeerMessage;

/**
 * Acks rotate over all replicas of the source ([ACK-2]), and those of replicas too small for a slot
 * come too ([SCHED-4]).
 */
final class AckRotationCheck extends PairCheck {
  private final int[][] slots = new int[2][];
  private final boolean[] told;

  AckRotationCheck(Pair pair) {
    super(pair);
    this.told = new boolean[plan.nodes() * plan.nodes()];
    for (int side = 0; side < 2; side++) {
      StakeTable table = plan.sides().get(side).table();
      slots[side] = HamiltonApportionment.slots(table.stakes(), plan.c3b().quantum());
    }
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.AckMessage) {
      told[from.node() * plan.nodes() + to] = true;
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
    int nodes = plan.nodes();
    for (int from = 0; from < nodes; from++) {
      int side = plan.sideOf(from);
      int acknowledger = from;
      plan.nodesOf(1 - side)
          .forEach(to ->
              check(
                  Clause.ACK_2,
                  told[acknowledger * nodes + to] || pair.bundles(1 - side).count() == 0,
                  () -> plan.nameOf(acknowledger) + " never acknowledges to " + plan.nameOf(to)));
    }
  }
}
