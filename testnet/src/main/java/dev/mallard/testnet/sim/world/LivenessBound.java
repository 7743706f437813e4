package dev.mallard.testnet.sim.world;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.deliver.DeliveryLimits;
import dev.mallard.follow.ChainFollower;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.ChainProfile;
import dev.mallard.testnet.sim.plan.SimPlan;
import java.util.List;

/**
 * Computes the time after healing within which all messages must be delivered ([G-2]). It is the
 * sum of the longest waits that the plan's parameters allow on the path of a message and of its
 * receipt.
 */
final class LivenessBound {
  /** The certifier's longest interval between retransmissions of an attestation. */
  private static final long ATTESTATION_RESEND_MILLIS = 8_000;

  /** The longest back-off of a repeatedly failing delivery, in blocks. */
  private static final long DELIVERY_BACKOFF_BLOCKS = 32;

  private LivenessBound() {}

  /** Returns the bound for the slowest pair of chains. */
  static long millis(List<ChainPair> pairs) {
    long oneWay =
        pairs.stream()
            .mapToLong(pair -> Math.max(oneWay(pair, 0), oneWay(pair, 1)))
            .max()
            .orElse(0);
    boolean hasFixedValidators = pairs.stream().allMatch(pair -> pair.plan().hasFixedValidators());
    return (hasFixedValidators ? 2 : 4) * oneWay + 3L * ChainFollower.BACKOFF_MILLIS_MAX;
  }

  private static long oneWay(ChainPair pair, int side) {
    SimPlan plan = pair.plan();
    ChainProfile from = plan.chain(side);
    return from.blockMillis() * (from.finalityBlocks() + 2)
        + 2 * ATTESTATION_RESEND_MILLIS
        + resends(plan.c3b(), plan.table(side), pair.schedule(side).pairs(1).size())
        + 4L * plan.c3b().lossTimeoutMillisMax()
        + delivery(plan, plan.table(1 - side), plan.chain(1 - side));
  }

  /**
   * Returns the longest time that resends can take. Each round costs twice the loss timeout,
   * because it needs two acks some time apart, and the later ack may wait for a heartbeat. Rounds
   * continue from where the faults left them, so the sequence of pairs may be traversed twice.
   */
  private static long resends(C3bParameters c3b, StakeTable source, int pairs) {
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
