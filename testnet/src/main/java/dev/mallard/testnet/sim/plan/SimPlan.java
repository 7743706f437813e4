package dev.mallard.testnet.sim.plan;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.store.kv.StoreLimits;
import dev.mallard.testnet.sim.chain.ChainProfile;
import dev.mallard.wire.WireFormat;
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
 * @param sides the RSMs, each connected to all others. Nodes are numbered consecutively, starting
 *     with the first side
 * @param faults the injected faults. All except permanent crashes end by {@code healAtMillis}
 * @param byzantine the misbehaviours of each Byzantine node, which continue after healing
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

  /** Returns a side's first validator set. */
  public StakeTable table(int side) {
    return sides.get(side).table();
  }

  public ChainProfile chain(int side) {
    return sides.get(side).chain();
  }

  /** Returns the wire version that two connected nodes agree on ([WIRE-1]). */
  public int wireVersion(int node, int other) {
    return Math.min(wire.versionOf(indexOf(node)), wire.versionOf(indexOf(other)));
  }

  /** Returns whether a side's first validator set is large enough to use collectors ([CERT-4]). */
  public boolean hasCollectors(int side) {
    return table(side).size() > wire.allToAllMax();
  }

  /** Returns whether two nodes use the older, released wire version, which has no collectors. */
  public boolean usesOlderWireVersion(int node, int other) {
    return wireVersion(node, other) < WireFormat.VERSION_LINEAR;
  }

  /**
   * Returns a side's validator sets in epoch order. The first set contains all of the side's
   * replicas.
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

  /** Returns the number of nodes on all sides. */
  public int nodes() {
    return nodeOf(sides.size(), 0);
  }

  /** Returns the side that a node belongs to. */
  public int sideOf(int node) {
    int side = 0;
    for (int left = node; left >= table(side).size(); side++) {
      left -= table(side).size();
    }
    return side;
  }

  /** Returns a node's index in its side's first validator set. */
  public int indexOf(int node) {
    return node - nodeOf(sideOf(node), 0);
  }

  public ReplicaId replicaOf(int node) {
    return table(sideOf(node)).replica(indexOf(node));
  }

  /**
   * Returns the node number of the replica with the given index in a side's first validator set.
   */
  public int nodeOf(int side, int index) {
    int node = index;
    for (int before = 0; before < side; before++) {
      node += table(before).size();
    }
    return node;
  }

  /**
   * Returns this plan restricted to two sides, without the other sides and the faults that affect
   * only those.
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
   * Returns the number of bundles in a delivery turn. It is small, so that a run has many turns.
   */
  public int turnBundles() {
    return 1 + (int) (seed % 8);
  }

  /**
   * Returns the capacity of the loops' and workers' queues. It is smaller than in a real node, so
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
   * Returns whether the plan has no faults, no Byzantine replicas, no message loss or duplication,
   * and no journal backpressure.
   */
  public boolean isFaultless() {
    return faults.isEmpty() && byzantine.isEmpty() && isLosslessAndUnthrottled();
  }

  /**
   * Returns whether the network neither loses nor duplicates messages, and the journal queue is too
   * large to reject bundles.
   */
  public boolean isLosslessAndUnthrottled() {
    return net.isFaultless() && machine.journalCommits() == MachinePlan.JOURNAL_COMMITS_MAX;
  }

  /** Returns whether a side's chain has no reorgs and no transaction pool faults. */
  public boolean hasFaultFreeChain(int side) {
    ChainProfile chain = chain(side);
    return chain.equals(chain.withoutFaults());
  }

  /**
   * Returns whether the takeover timeout of {@code takeoverBlocks} blocks outlasts a bundle's
   * broadcast to the submitter, its submission, its inclusion in a block and the notification of
   * that block. Otherwise two replicas may pay for the same delivery in a fault-free run ([DLV-2]).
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

  /** Returns a node's name, made of its side and index, such as {@code a0} or {@code b3}. */
  public String nameOf(int node) {
    return sideName(sideOf(node)) + indexOf(node);
  }

  /** Returns a side's name: {@code a} for chain 1, {@code b} for chain 2, and so on. */
  public String sideName(int side) {
    return Character.toString((char) ('a' + table(side).rsm().value() - 1));
  }

  /** Returns the node numbers of a side. */
  public IntStream nodesOf(int side) {
    return IntStream.range(0, table(side).size()).map(i -> nodeOf(side, i));
  }
}
