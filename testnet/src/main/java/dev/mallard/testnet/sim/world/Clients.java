package dev.mallard.testnet.sim.world;

import dev.mallard.testnet.sim.chain.SendRequest;
import dev.mallard.testnet.sim.chain.TransferApplication;
import dev.mallard.testnet.sim.chain.VirtualContracts;
import dev.mallard.testnet.sim.plan.TrafficPlan;
import java.util.Random;

/**
 * Simulates the dapps on two chains. They send transfers during the faults, and a few more after
 * the faults have ended, to test liveness.
 */
final class Clients {
  private static final long PROBE_GAP_MILLIS = 300;
  private static final int AMOUNT_MAX = 1_000;
  private static final int DEADLINE_SECONDS_MAX = 5;

  private final ChainPair pair;
  private final Random random;
  private long lastSendAt;

  Clients(ChainPair pair) {
    this.pair = pair;
    this.random = new Random(pair.plan().seed() * 131 + 17);
  }

  void schedule() {
    TrafficPlan plan = pair.plan().traffic();
    for (int side = 0; side < 2; side++) {
      long at = 200;
      for (int i = 0; i < plan.transfers(); i++) {
        at += random.nextInt(2 * plan.gapMillis() + 1);
        sendAt(at, side);
      }
      at = Math.max(at, pair.plan().healAtMillis());
      for (int i = 0; i < plan.probes(); i++) {
        at += PROBE_GAP_MILLIS;
        sendAt(at, side);
      }
    }
  }

  private void sendAt(long at, int side) {
    lastSendAt = Math.max(lastSendAt, at);
    VirtualContracts contracts = pair.contracts(side);
    pair.time().after(at, () -> contracts.send(request(contracts)));
  }

  private SendRequest request(VirtualContracts contracts) {
    TrafficPlan plan = pair.plan().traffic();
    int padding = plan.paddingBytesMax() == 0 ? 0 : random.nextInt(plan.paddingBytesMax() + 1);
    int bytes = random.nextInt(20) == 0 ? 0 : Long.BYTES + padding;
    long amount = 1L + random.nextInt(AMOUNT_MAX);
    int kind = random.nextInt(1000);
    if (kind < plan.failPermille()) {
      return TransferApplication.reverting(amount, bytes);
    }
    if (kind < plan.failPermille() + plan.deadlinePermille()) {
      return TransferApplication.expiring(
          amount, bytes, contracts.chain().nowSeconds() + random.nextInt(DEADLINE_SECONDS_MAX));
    }
    return TransferApplication.good(amount, bytes);
  }

  /**
   * Returns whether all transfers have been sent, and two block times of the slower chain have
   * passed since the last.
   */
  boolean areDone() {
    long blockMillis =
        Math.max(pair.plan().chain(0).blockMillis(), pair.plan().chain(1).blockMillis());
    return pair.time().now() > lastSendAt + 2 * blockMillis;
  }
}
