package dev.mallard.testnet.sim.world;

import dev.mallard.replica.BridgeReplica;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.spec.Clause;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Operators who have left, and end their node permanently as soon as {@code mallard validator
 * status} says that it may be stopped ([EPOCH-4]).
 */
final class ValidatorExits {
  private static final int LOOK_MILLIS = 500;

  private final World world;

  ValidatorExits(World world) {
    this.world = world;
  }

  /** From now on they look again and again, those of one side. Byzantine replicas stay. */
  void watch(int side) {
    for (SimNode node : world.nodes) {
      if (node.side() == side && node.isHonest() && mayStop(node)) {
        world.tell(node.name() + " has left and is stopped");
        world.coverage.count(Clause.EPOCH_4);
        node.leave();
      }
    }
    world.time.after(LOOK_MILLIS, () -> watch(side));
  }

  /** All connected chains know that it has left, and have executed what it holds. */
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

  /** The last epoch that a node validates in. */
  private int lastEpoch(SimNode node) {
    List<StakeTable> tables = world.plan.tables(node.side());
    return IntStream.range(0, tables.size())
        .filter(i -> tables.get(i).indexOf(world.plan.replicaOf(node.number())).isPresent())
        .map(i -> (int) tables.get(i).epoch().number())
        .max()
        .orElse(0);
  }
}
