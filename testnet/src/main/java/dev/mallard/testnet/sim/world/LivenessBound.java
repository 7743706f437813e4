package dev.mallard.testnet.sim.world;

import dev.mallard.node.follow.ChainFollower;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.ChainProfile;
import dev.mallard.testnet.sim.plan.SimPlan;
import java.util.List;

/**
 * Computes how soon after the faults end all messages must be delivered ([G-2]). The bound is the
 * sum of the longest waits that the run's parameters allow on the path of a message and of its
 * receipt. That sum is doubled if validator sets change during the run, and time for the follower's
 * back-off is added.
 */
final class LivenessBound {
  /** The longest interval between a replica's retransmissions of an attestation. */
  private static final long ATTESTATION_RESEND_MILLIS = 8_000;

  /** The longest back-off of a repeatedly failing delivery, in blocks. */
  private static final long DELIVERY_BACKOFF_BLOCKS = 32;

  private LivenessBound() {}

  /**
   * Returns how many milliseconds after the faults end all messages must be delivered. The slowest
   * of the given chain pairs determines it.
   */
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
   * Returns the milliseconds allowed for resending a bundle, if its schedule has {@code pairs}
   * sender-receiver pairs to try. Detecting a failed attempt needs two acks some time apart, so
   * each attempt is allowed two loss timeouts plus the wait for a heartbeat ack. When the faults
   * end, the attempts may be anywhere in the list of pairs, so two passes through the list are
   * allowed.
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
