package dev.mallard.testnet.sim.plan;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.testnet.sim.chain.ChainProfile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The complete input of a simulator run. Equal plans, including the seed, produce identical runs.
 *
 * @param sides the chains, each connected to all others. A "side" is an index into this list. Nodes
 *     are numbered consecutively from 0, starting with the first chain
 * @param faults the injected faults. All temporary faults end by {@code healAtMillis}
 * @param byzantine the misbehaviours of each Byzantine node, which continue after {@code
 *     healAtMillis}
 */
public record SimPlan(
    long seed,
    List<Side> sides,
    C3bParameters c3b,
    int takeoverBlocks,
    int retentionBundles,
    NetPlan net,
    MachinePlan machine,
    TrafficPlan traffic,
    List<Fault> faults,
    Map<Integer, Set<Misbehaviour>> byzantine,
    long healAtMillis,
    WirePlan wire) {
  private static final int QUEUE_MIN = 256;
  private static final int QUEUE_PER_NODE = 32;

  /** One RSM: its first validator set and the behaviour of its chain. */
  public record Side(StakeTable table, ChainProfile chain) {}

  /**
   * Creates a first-epoch validator set with the simulator's keys.
   *
   * @param model computes the fault model from the total stake
   */
  public static StakeTable newTable(
      long rsm, List<Stake> stakes, Function<Stake, FaultModel> model) {
    SimSignatures scheme = new SimSignatures();
    List<Validator> validators = new ArrayList<>();
    for (int i = 0; i < stakes.size(); i++) {
      validators.add(
          new Validator(i, scheme.addressOf(SimSignatures.privateKey(rsm, i)), stakes.get(i)));
    }
    Stake total = stakes.stream().reduce(Stake.ZERO, Stake::plus);
    return new StakeTable(new RsmId(rsm), Epoch.FIRST, validators, model.apply(total));
  }

  public SimPlan {
    sides = List.copyOf(sides);
    faults = List.copyOf(faults);
    Map<Integer, Set<Misbehaviour>> sorted = new TreeMap<>();
    byzantine.forEach((node, misbehaviours) ->
        sorted.put(node, Collections.unmodifiableSet(new TreeSet<>(misbehaviours))));
    byzantine = Collections.unmodifiableMap(sorted);
  }

  /** Returns a copy of this plan with the given change applied. */
  public SimPlan with(Consumer<PlanBuilder> change) {
    PlanBuilder draft = new PlanBuilder(this);
    change.accept(draft);
    return draft.plan();
  }

  /** Returns the first epoch's validator set of the chain with index {@code side}. */
  public StakeTable table(int side) {
    return sides.get(side).table();
  }

  public ChainProfile chain(int side) {
    return sides.get(side).chain();
  }

  /**
   * Returns whether the first validator set of the chain with index {@code side} is large enough to
   * use collectors, the replicas that gather a bundle's attestations for their peers ([CERT-4]).
   */
  public boolean hasCollectors(int side) {
    return table(side).size() > wire.allToAllMax();
  }

  /**
   * Returns the validator sets of the chain with index {@code side}, in epoch order. The first set
   * contains all of the chain's replicas.
   */
  public List<StakeTable> tables(int side) {
    List<StakeTable> tables = new ArrayList<>(List.of(table(side)));
    List<Stake> stakes = new ArrayList<>(tables.getFirst().stakes());
    faults.stream()
        .filter(fault -> fault instanceof Fault.NewEpoch next && next.side() == side)
        .sorted(Comparator.comparingLong(Fault::from))
        .map(Fault.NewEpoch.class::cast)
        .forEach(next -> {
          Collections.rotate(stakes, next.places());
          tables.add(without(next.away(), side, stakes, tables.getLast().epoch().next()));
        });
    return List.copyOf(tables);
  }

  /**
   * Returns an epoch's validator set without the nodes in {@code excluded}, or with all nodes if no
   * stake would remain.
   */
  private StakeTable without(Set<Integer> excluded, int side, List<Stake> stakes, Epoch epoch) {
    StakeTable all = table(side);
    List<Validator> validators = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      if (!excluded.contains(nodeOf(side, i))) {
        validators.add(new Validator(validators.size(), all.keyOf(i), stakes.get(i)));
      }
    }
    Stake total = validators.stream().map(Validator::stake).reduce(Stake.ZERO, Stake::plus);
    if (total.isZero()) {
      return without(Set.of(), side, stakes, epoch);
    }
    FaultModel model = excluded.isEmpty() ? all.faultModel() : PlanBuilder.rescaled(all, total);
    return new StakeTable(all.rsm(), epoch, validators, model);
  }

  /** Returns whether the plan has no validator set change. */
  public boolean hasFixedValidators() {
    return faults.stream().noneMatch(Fault.NewEpoch.class::isInstance);
  }

  /** Returns the number of nodes on all chains. */
  public int nodes() {
    return nodeOf(sides.size(), 0);
  }

  /** Returns the index of the chain that a node belongs to. */
  public int sideOf(int node) {
    int side = 0;
    for (int left = node; left >= table(side).size(); side++) {
      left -= table(side).size();
    }
    return side;
  }

  /** Returns a node's index in its chain's first validator set. */
  public int indexOf(int node) {
    return node - nodeOf(sideOf(node), 0);
  }

  public ReplicaId replicaOf(int node) {
    return table(sideOf(node)).replica(indexOf(node));
  }

  /**
   * Returns the node number of the replica at position {@code index} in the first validator set of
   * chain {@code side}.
   */
  public int nodeOf(int side, int index) {
    int node = index;
    for (int before = 0; before < side; before++) {
      node += table(before).size();
    }
    return node;
  }

  /**
   * Returns this plan restricted to the two chains with the given indexes. The other chains, and
   * the faults that affect only them, are removed.
   */
  public SimPlan between(int one, int other) {
    PlanBuilder draft = new PlanBuilder(this);
    for (int side = sides.size() - 1; side >= 0; side--) {
      if (side != one && side != other) {
        draft.removeSide(side);
      }
    }
    return draft.plan();
  }

  /** Returns whether a node crashes permanently during the run. */
  public boolean isPermanentlyCrashed(int node) {
    return faults.stream()
        .anyMatch(
            f -> f instanceof Fault.Crash crash && crash.node() == node && f.to() == Fault.FOREVER);
  }

  /**
   * Returns the number of consecutive bundles that one replica submits to the Inbox in its turn. It
   * is 1 to 8 instead of a real node's 64, so that a run has many turns.
   */
  public int turnBundles() {
    return 1 + Math.floorMod(seed, 8);
  }

  /**
   * Returns the capacity of the task queues of event loops and worker pools. It is kept small, so
   * that runs reach it.
   */
  public int queueMax() {
    return Math.max(QUEUE_MIN, QUEUE_PER_NODE * nodes());
  }

  /** Returns a node's default store limits, with this plan's journal queue capacity. */
  public StoreLimits storeLimits() {
    return Altered.of(StoreLimits.defaults(), "journalQueueCommitsMax", machine.journalCommits());
  }

  /**
   * Returns whether the plan has no injected {@link Fault}, no Byzantine replicas, no message loss
   * or duplication, and no journal backpressure. Its chains may still have reorgs and transaction
   * pool faults; see {@link #hasFaultFreeChain}.
   */
  public boolean isFaultless() {
    return faults.isEmpty() && byzantine.isEmpty() && isLosslessAndUnthrottled();
  }

  /**
   * Returns whether the network neither loses nor duplicates messages, and the journal's commit
   * queue has a real node's capacity, which no run fills.
   */
  public boolean isLosslessAndUnthrottled() {
    return net.isFaultless() && machine.journalCommits() == MachinePlan.JOURNAL_COMMITS_MAX;
  }

  /**
   * Returns whether the chain with index {@code side} has no reorgs and no transaction pool faults.
   */
  public boolean hasFaultFreeChain(int side) {
    ChainProfile chain = chain(side);
    return chain.equals(chain.withoutFaults());
  }

  /**
   * Returns whether {@code takeoverBlocks}, the number of blocks after which another replica takes
   * over a delivery, gives the scheduled replica enough time. That replica must receive the bundle
   * and submit it, and the others must see the block that includes it. Otherwise two replicas may
   * pay for the same delivery in a fault-free run ([DLV-2]).
   */
  public boolean isTakeoverTimeoutSafe(int side) {
    long broadcast = (long) net.delayMillis() + net.jitterMillis() + machine.workMillis();
    long disk = 2L * machine.fsyncMillis();
    long submission = 2L * (machine.rpcMillis() + chain(side).blockMillis());
    return (long) takeoverBlocks * chain(side).blockMillis()
        > broadcast + disk + submission + 5L * machine.lagMillis();
  }

  /** Returns a human-readable, multi-line summary of the plan. */
  public String describe() {
    StringBuilder text = new StringBuilder();
    for (int side = 0; side < sides.size(); side++) {
      StakeTable table = table(side);
      FaultModel model = table.faultModel();
      text.append(sideName(side) + ": " + table.stakes());
      text.append(" u=" + model.u() + " r=" + model.r() + " " + chain(side) + "\n");
    }
    text.append(net).append('\n').append(machine).append('\n').append(traffic).append('\n');
    if (!wire.equals(WirePlan.CURRENT)) {
      text.append(wire).append('\n');
    }
    faults.stream()
        .sorted(Comparator.comparingLong(Fault::from))
        .forEach(f -> text.append(f).append('\n'));
    byzantine.forEach((node, misbehaviours) ->
        text.append("Byzantine ")
            .append(nameOf(node))
            .append(' ')
            .append(misbehaviours)
            .append('\n'));
    return text.append("healed at ").append(healAtMillis).append(" ms").toString();
  }

  /**
   * Returns a node's name, made of its chain's letter and its index, such as {@code a0} or {@code
   * b3}.
   */
  public String nameOf(int node) {
    return sideName(sideOf(node)) + indexOf(node);
  }

  /**
   * Returns the letter that names the chain with index {@code side}: {@code a} if its RSM ID is 1,
   * {@code b} if it is 2, and so on.
   */
  public String sideName(int side) {
    return Character.toString((char) ('a' + table(side).rsm().value() - 1));
  }

  /** Returns the node numbers of the chain with index {@code side}. */
  public IntStream nodesOf(int side) {
    return IntStream.range(0, table(side).size()).map(i -> nodeOf(side, i));
  }
}
