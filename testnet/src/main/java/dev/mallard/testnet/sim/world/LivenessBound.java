package dev.mallard.testnet.sim.world;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.deliver.DeliveryLimits;
import dev.mallard.follow.ChainFollower;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.ChainProfile;
import dev.mallard.testnet.sim.plan.SimPlan;
import java.util.List;

/**
 * Within what time after healing everything is owed ([G-2]): the sum of the longest waits on the
 * path of a message, there and for its receipt back, each taken from the parameters.
 */
final class LivenessBound {
  /** The certifier's longest pause between two tellings. */
  private static final long RETELL_MILLIS = 8_000;

  /** A delivery that failed again and again waits for so many blocks. */
  private static final long DELIVERY_BACKOFF_BLOCKS = 32;

  private LivenessBound() {}

  /** Of the pair that needs longest. */
  static long millis(List<Pair> pairs) {
    long oneWay =
        pairs.stream()
            .map(Pair::plan)
            .mapToLong(plan -> Math.max(oneWay(plan, 0), oneWay(plan, 1)))
            .max()
            .orElse(0);
    boolean isSteady = pairs.stream().allMatch(pair -> pair.plan().isSteady());
    return (isSteady ? 2 : 4) * oneWay + 3L * ChainFollower.BACKOFF_MILLIS_MAX;
  }

  private static long oneWay(SimPlan plan, int side) {
    StakeTable source = plan.sides().get(side).table();
    StakeTable destination = plan.sides().get(1 - side).table();
    ChainProfile from = plan.sides().get(side).chain();
    ChainProfile to = plan.sides().get(1 - side).chain();
    return from.blockMillis() * (from.finalityBlocks() + 2)
        + 2 * RETELL_MILLIS
        + resends(plan.c3b(), source, destination)
        + 4L * plan.c3b().lossTimeoutMillisMax()
        + delivery(plan, destination, to);
  }

  /**
   * Each round costs its time-out twice over (two acks apart in time, the later one perhaps a
   * heartbeat late). Rounds go on from where the faults left them, so the walk may have to go round
   * twice.
   */
  private static long resends(C3bParameters c3b, StakeTable source, StakeTable destination) {
    int pairs = new TransmissionSchedule(source, destination, c3b.quantum()).pairs(1).size();
    long heartbeats = (long) c3b.heartbeatMillis() * Math.max(source.size(), 4);
    return 2L * pairs * (2L * c3b.lossTimeoutMillisMax() + heartbeats);
  }

  private static long delivery(SimPlan plan, StakeTable destination, ChainProfile chain) {
    long turns = (long) destination.size() * plan.takeoverBlocks();
    long pool = 32L + 4L * chain.delayBlocksMax();
    long blocks = turns + DELIVERY_BACKOFF_BLOCKS + pool + 2L * chain.finalityBlocks() + 4;
    DeliveryLimits limits = new DeliveryLimits(1, plan.turnBundles(), plan.takeoverBlocks());
    long stalls = (long) destination.size() * limits.takeoverStalls() + 1;
    return switch (chain.production()) {
      case REGULAR -> blocks * chain.blockMillis();
      case ON_DEMAND -> blocks * Math.max(chain.blockMillis(), limits.slotMillis());
      case ON_DEMAND_UNDETECTED -> blocks * chain.blockMillis() + stalls * limits.stallMillis();
    };
  }
}
