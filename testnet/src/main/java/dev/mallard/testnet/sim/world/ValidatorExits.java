package dev.mallard.testnet.sim.world;

import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.spec.Clause;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Simulates operators who have left the validator set, and who stop their node permanently as soon
 * as {@code mallard validator status} allows it ([EPOCH-4]).
 */
final class ValidatorExits {
  private static final int POLL_MILLIS = 500;

  private final World world;

  ValidatorExits(World world) {
    this.world = world;
  }

  /**
   * Periodically checks the honest nodes of chain {@code side}, and permanently stops each one that
   * has left the validator set and is no longer needed. Byzantine nodes keep running.
   */
  void watch(int side) {
    for (SimNode node : world.nodes) {
      if (node.side() == side && node.isHonest() && mayStop(node)) {
        world.log(node.name() + " has left and is stopped");
        world.coverage.count(Clause.EPOCH_4);
        node.leave();
      }
    }
    world.time.after(POLL_MILLIS, () -> watch(side));
  }

  /**
   * Returns whether a running node may stop permanently. Every connected chain's finalized Inbox
   * must have reached an epoch after the last one in which the node is a validator, and all bundles
   * that the node has received must be executed.
   */
  private boolean mayStop(SimNode node) {
    int last = lastEpoch(node);
    return node.isUp()
        && node.replicas().stream()
            .allMatch(replica -> {
              BridgeReplica running = replica.replica();
              Epoch known = replica.pair().contracts(1 - replica.side()).inboxFinalized().epoch();
              return running != null
                  && known.number() > last
                  && running.destination().core().held() == running.destination().core().executed();
            });
  }

  /** Returns the last epoch in which a node is a validator. */
  private int lastEpoch(SimNode node) {
    List<StakeTable> tables = world.plan.tables(node.side());
    return IntStream.range(0, tables.size())
        .filter(i -> tables.get(i).indexOf(world.plan.replicaOf(node.number())).isPresent())
        .map(i -> (int) tables.get(i).epoch().number())
        .max()
        .orElse(0);
  }
}
