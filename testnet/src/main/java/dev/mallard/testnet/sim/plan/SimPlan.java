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
 * Everything that is decided before a run; with the seed it decides the run.
 *
 * @param sides the RSMs, each connected to all others; nodes are numbered through, those of the
 *     first side first
 * @param faults until {@code healAtMillis}, then all but crashes for ever are over
 * @param byzantine Byzantine nodes and what they do; they go on after healing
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

  /** One RSM: who validates, and how its chain behaves. */
  public record Side(StakeTable table, ChainProfile chain) {}

  /**
   * A validator set with the simulator's keys.
   *
   * @param model gives the fault model for the total stake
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
    byzantine.forEach(
        (node, acts) -> sorted.put(node, Collections.unmodifiableSet(new TreeSet<>(acts))));
    byzantine = Collections.unmodifiableMap(sorted);
  }

  /** A changed copy. */
  public SimPlan with(Consumer<PlanBuilder> change) {
    PlanBuilder draft = new PlanBuilder(this);
    change.accept(draft);
    return draft.plan();
  }

  /** A side's first validator set. */
  public StakeTable table(int side) {
    return sides.get(side).table();
  }

  /** How a side's chain behaves. */
  public ChainProfile chain(int side) {
    return sides.get(side).chain();
  }

  /** The wire version that two connected nodes agree on ([WIRE-1]). */
  public int wireVersion(int node, int other) {
    return Math.min(wire.versionOf(indexOf(node)), wire.versionOf(indexOf(other)));
  }

  /** Whether a side's first validator set is large enough for collectors ([CERT-4]). */
  public boolean hasCollectors(int side) {
    return table(side).size() > wire.allToAllMax();
  }

  /** Whether two nodes exchange nothing that a released node would not understand. */
  public boolean isReleased(int node, int other) {
    return wireVersion(node, other) < WireFormat.VERSION_LINEAR;
  }

  /** Who validates a side, epoch by epoch; all of its replicas in the first one. */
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

  /** Nobody is left out if that would leave no stake. */
  private StakeTable without(Set<Integer> away, int side, List<Stake> stakes, Epoch epoch) {
    StakeTable all = table(side);
    List<Validator> validators = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      if (!away.contains(nodeOf(side, i))) {
        validators.add(new Validator(validators.size(), all.keyOf(i), stakes.get(i)));
      }
    }
    Stake total = validators.stream().map(Validator::stake).reduce(Stake.ZERO, Stake::plus);
    if (total.isZero()) {
      return without(Set.of(), side, stakes, epoch);
    }
    FaultModel model = away.isEmpty() ? all.faultModel() : PlanBuilder.rescaled(all, total);
    return new StakeTable(all.rsm(), epoch, validators, model);
  }

  /** Whether nobody's stake changes. */
  public boolean isSteady() {
    return faults.stream().noneMatch(Fault.NewEpoch.class::isInstance);
  }

  /** All replicas of all sides. */
  public int nodes() {
    return nodeOf(sides.size(), 0);
  }

  /** Which side a node belongs to. */
  public int sideOf(int node) {
    int side = 0;
    for (int left = node; left >= table(side).size(); side++) {
      left -= table(side).size();
    }
    return side;
  }

  /** A node's index in its stake table. */
  public int indexOf(int node) {
    return node - nodeOf(sideOf(node), 0);
  }

  /** Who a node is. */
  public ReplicaId replicaOf(int node) {
    return table(sideOf(node)).replica(indexOf(node));
  }

  /** The node of a replica. */
  public int nodeOf(int side, int index) {
    int node = index;
    for (int before = 0; before < side; before++) {
      node += table(before).size();
    }
    return node;
  }

  /** The plan as two of the sides see it: without the others and what befalls them alone. */
  public SimPlan between(int one, int other) {
    PlanBuilder draft = new PlanBuilder(this);
    for (int side = sides.size() - 1; side >= 0; side--) {
      if (side != one && side != other) {
        draft.removeSide(side);
      }
    }
    return draft.plan();
  }

  /** Whether a node is down from some time on. */
  public boolean isLostForEver(int node) {
    return faults.stream()
        .anyMatch(f ->
            f instanceof Fault.Crash crash && crash.node() == node && f.to() == Fault.FOR_EVER);
  }

  /** Bundles of a turn to deliver: few, so that a run sees many turns. */
  public int turnBundles() {
    return 1 + (int) (seed % 8);
  }

  /**
   * Work that may wait on a loop or for workers: less than in a real node, so that runs get there.
   */
  public int queueMax() {
    return Math.max(QUEUE_MIN, QUEUE_PER_NODE * nodes());
  }

  /** A node's limits but for the commits that may wait for the disk. */
  public StoreLimits storeLimits() {
    return Altered.of(StoreLimits.defaults(), "journalQueueCommitsMax", machine.journalCommits());
  }

  /**
   * Whether nothing at all goes wrong: no fault, no Byzantine replica, and all that is sent is
   * taken.
   */
  public boolean isFaultless() {
    return faults.isEmpty() && byzantine.isEmpty() && isAllTaken();
  }

  /** Whether the network only delays, and no disk is so far behind that bundles are turned away. */
  public boolean isAllTaken() {
    return net.isFaultless() && machine.journalCommits() == MachinePlan.JOURNAL_COMMITS_MAX;
  }

  /** Whether a side's chain keeps its blocks and its pool does what it should. */
  public boolean isCalm(int side) {
    ChainProfile chain = chain(side);
    return chain.equals(chain.calmed());
  }

  /**
   * Whether a takeover waits long enough: T blocks outlast a bundle's broadcast to the replica
   * whose turn it is, its submission, the block that takes it and the news of it. Otherwise two may
   * pay though nothing is wrong ([DLV-2]).
   */
  public boolean isTakeoverTimeoutSafe(int side) {
    long broadcast = (long) net.delayMillis() + net.jitterMillis() + machine.workMillis();
    long disk = 2L * machine.fsyncMillis();
    long submission = 2L * (machine.rpcMillis() + chain(side).blockMillis());
    return (long) takeoverBlocks * chain(side).blockMillis()
        > broadcast + disk + submission + 5L * machine.lagMillis();
  }

  /** A few lines for people. */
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
    byzantine.forEach((node, acts) ->
        text.append("Byzantine ").append(nameOf(node)).append(' ').append(acts).append('\n'));
    return text.append("healed at ").append(healAtMillis).append(" ms").toString();
  }

  /** {@code a0}, {@code b3}: side and index. */
  public String nameOf(int node) {
    return sideName(sideOf(node)) + indexOf(node);
  }

  /** {@code a} for the chain with the number 1, {@code b} for 2. */
  public String sideName(int side) {
    return Character.toString((char) ('a' + table(side).rsm().value() - 1));
  }

  /** All nodes of a side. */
  public IntStream nodesOf(int side) {
    return IntStream.range(0, table(side).size()).map(i -> nodeOf(side, i));
  }
}
