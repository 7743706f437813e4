package dev.mallard.testnet.sim.world;

import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.RpcFault;
import dev.mallard.testnet.sim.chain.VirtualChain;
import dev.mallard.testnet.sim.disk.CrashOutcome;
import dev.mallard.testnet.sim.disk.VirtualDisk;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.spec.Clause;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts and ends each fault of a {@code SimPlan} at its scheduled time. */
final class FaultInjector {
  private static final int STALE_BLOCKS = 5;
  private static final int PER_MILLE_OF_LOGS = 300;
  private static final int PER_MILLE_OF_CALLS = 200;

  private final World world;
  private final ValidatorExits exits;

  /** The number of epochs that have ended on each chain, by chain index. */
  private final int[] epochs;

  FaultInjector(World world) {
    this.world = world;
    this.exits = new ValidatorExits(world);
    this.epochs = new int[world.plan.sides().size()];
  }

  void schedule() {
    for (Fault fault : world.plan.faults()) {
      if (fault instanceof Fault.TablesEnd end) {
        // Nodes learn a validator set's expiry time when they read the set from the Inbox. The
        // expiry is therefore configured before the run starts, not when the fault begins.
        long seconds = VirtualChain.EPOCH_SECONDS + end.from() / 1000;
        pairsOf(end.side()).forEach(pair -> pair.expireTables(end.side(), seconds));
      }
      world.time.after(fault.from(), () -> begin(fault));
      if (fault.to() != Fault.FOREVER) {
        world.time.after(Math.min(fault.to(), world.plan.healAtMillis()), () -> end(fault));
      }
    }
  }

  private Stream<ChainPair> pairsOf(int side) {
    return world.pairs.stream().filter(pair -> pair.has(side));
  }

  private void begin(Fault fault) {
    switch (fault) {
      case Fault.Crash crash -> world.node(crash.node()).crash(randomCrashFate());
      case Fault.Partition partition -> {
        world.log(
            "a partition begins: "
                + names(partition.group())
                + (partition.isOneWay() ? " are not heard by the others" : " and the others"));
        cut(partition, 1);
      }
      case Fault.SlowLinks slow -> {
        world.log("links of " + name(fault) + " are slow by " + slow.extraMillis() + " ms");
        world.network.slow(slow.node(), slow.extraMillis());
      }
      case Fault.Overload load -> {
        world.log("every node is limited to " + load.bytesPerSecond() + " bytes a second");
        world.network.capacity().limit(load);
      }
      case Fault.Rpc rpc -> {
        world.log("the chain RPC of " + name(fault) + ": " + rpc.kind());
        world
            .chain(world.plan.sideOf(rpc.node()))
            .faults(world.plan.indexOf(rpc.node()))
            .inject(rpc.kind(), strength(rpc.kind()), rpc.to() - rpc.from());
      }
      case Fault.ChainHalt halt -> {
        world.log(chain(halt.side()) + " makes no blocks");
        world.chain(halt.side()).halt(halt.to() - halt.from());
      }
      case Fault.TablesEnd end ->
          world.log(chain(end.side()) + " no longer trusts any validator set");
      case Fault.NewEpoch next -> {
        StakeTable table = world.plan.tables(next.side()).get(++epochs[next.side()]);
        world.log(chain(next.side()) + " ends its epoch: " + table.stakes());
        world.chain(next.side()).endEpoch(table);
      }
      case Fault.DiskFull full -> {
        world.log("the disk of " + name(fault) + " is full");
        world.node(full.node()).disk().fill();
      }
      case Fault.DiskReads reads -> {
        world.log("the disk of " + name(fault) + " cannot be read");
        world.node(reads.node()).disk().failReads(Integer.MAX_VALUE);
      }
    }
  }

  private void end(Fault fault) {
    switch (fault) {
      case Fault.Crash crash -> world.node(crash.node()).start();
      case Fault.Partition partition -> {
        world.log("a partition ends");
        cut(partition, -1);
      }
      case Fault.SlowLinks slow -> {
        world.log("links of " + name(fault) + " are as before");
        world.network.slow(slow.node(), -slow.extraMillis());
      }
      case Fault.Overload load -> {
        world.log("a limit on capacity ends");
        world.network.capacity().lift(load);
      }
      case Fault.Rpc rpc -> world.log("the chain RPC of " + name(fault) + " is well");
      case Fault.ChainHalt halt -> world.log(chain(halt.side()) + " goes on");
      case Fault.TablesEnd end -> {
        world.log(chain(end.side()) + "'s council names the present validators");
        pairsOf(end.side()).forEach(pair -> pair.renewTable(end.side()));
      }
      case Fault.NewEpoch next -> exits.watch(next.side());
      case Fault.DiskFull full -> {
        world.log("the disk of " + name(fault) + " has room again");
        restart(world.node(full.node()), disk -> disk.freeSpace());
      }
      case Fault.DiskReads reads -> {
        world.log("the disk of " + name(fault) + " can be read again");
        restart(world.node(reads.node()), disk -> disk.failReads(0));
      }
    }
  }

  private static void restart(SimNode node, Consumer<VirtualDisk> repair) {
    boolean wasUp = node.isUp() || node.isUnreadable();
    node.crash(CrashOutcome.LOST);
    repair.accept(node.disk());
    if (wasUp) {
      node.start();
    }
  }

  private static int strength(RpcFault kind) {
    return switch (kind) {
      case STALE -> STALE_BLOCKS;
      case DROPS_LOGS -> PER_MILLE_OF_LOGS;
      case ERRORS -> PER_MILLE_OF_CALLS;
      case DOWN, BREAKS_FINALITY -> 0;
    };
  }

  private CrashOutcome randomCrashFate() {
    return switch (world.random.nextInt(3)) {
      case 0 -> CrashOutcome.LOST;
      case 1 -> CrashOutcome.KEPT;
      default -> inFlight -> world.random.nextInt(inFlight + 1);
    };
  }

  private void cut(Fault.Partition partition, int change) {
    for (int inside : partition.group().stream().sorted().toList()) {
      for (int outside = 0; outside < world.plan.nodes(); outside++) {
        if (!partition.group().contains(outside)) {
          world.network.cut(inside, outside, change);
          if (!partition.isOneWay()) {
            world.network.cut(outside, inside, change);
          }
        }
      }
    }
  }

  private String names(Set<Integer> group) {
    return group.stream().sorted().map(world.plan::nameOf).toList().toString();
  }

  /** Returns the name of the node that a single-node fault affects. */
  private String name(Fault fault) {
    return world.plan.nameOf(fault.nodes().iterator().next());
  }

  private String chain(int side) {
    return "chain " + world.plan.sideName(side);
  }

  /**
   * Simulates operators who have left the validator set, and who stop their node permanently as
   * soon as {@code mallard validator status} allows it ([EPOCH-4]).
   */
  static final class ValidatorExits {
    private static final int POLL_MILLIS = 500;

    private final World world;

    ValidatorExits(World world) {
      this.world = world;
    }

    /**
     * Periodically checks the honest nodes of chain {@code side}, and permanently stops each one
     * that has left the validator set and is no longer needed. Byzantine nodes keep running.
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
     * must have reached an epoch after the last one in which the node is a validator, and all
     * bundles that the node has received must be executed.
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
                    && running.destination().core().held()
                        == running.destination().core().executed();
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
}
