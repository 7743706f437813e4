package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Set;

/**
 * Checks that overload alone causes at most 50 % more bundle transmissions than necessary, both
 * between the chains ([FLOW-3]) and among the destination's replicas ([FLOW-4]). It applies only to
 * equal stakes: otherwise the replica with the most stake can be so much slower than its peers that
 * it counts as down ([LOSS-1]).
 */
final class OverloadCheck extends PairCheck {
  private long crossings;
  private long localCopies;

  OverloadCheck(ChainPair pair) {
    super(pair);
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.BundleMessage) {
      if (from.isLocal(to)) {
        localCopies++;
      } else {
        crossings++;
      }
    }
  }

  @Override
  public void onEnd() {
    boolean isOnlyOverloaded =
        !plan.faults().isEmpty()
            && plan.with(draft -> draft.faults.removeIf(Fault.Overload.class::isInstance))
                .isFaultless();
    if (!isOnlyOverloaded || !hasEqualStakes(0) || !hasEqualStakes(1)) {
      return;
    }
    long bundles = pair.bundles(0).count() + pair.bundles(1).count();
    long needed = neededCopies(0) + neededCopies(1);
    check(
        Clause.FLOW_3,
        2 * crossings <= 3 * bundles,
        () -> text("%s bundles crossed %s times, although none was lost", bundles, crossings));
    check(
        Clause.FLOW_4,
        2 * localCopies <= 3 * needed,
        () -> text("%s local copies were sent where %s suffice", localCopies, needed));
  }

  private boolean hasEqualStakes(int side) {
    return Set.copyOf(plan.table(side).stakes()).size() == 1;
  }

  private long neededCopies(int source) {
    return pair.bundles(source).count() * (plan.table(1 - source).size() - 1L);
  }
}
