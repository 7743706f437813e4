package dev.mallard.testnet.sim.plan;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A mutable copy of a {@link SimPlan}. Removing a replica or a chain also removes the faults that
 * affect only it.
 */
public final class PlanBuilder {
  private static final BigInteger THREE = BigInteger.valueOf(3);

  public long seed;
  public final List<SimPlan.Side> sides;
  public C3bParameters c3b;
  public int takeoverBlocks;
  public int retentionBundles;
  public NetPlan net;
  public MachinePlan machine;
  public TrafficPlan traffic;
  public final List<Fault> faults;
  public final Map<Integer, Set<Misbehaviour>> byzantine;
  public long healAtMillis;
  public WirePlan wire;

  PlanBuilder(SimPlan plan) {
    this.seed = plan.seed();
    this.sides = new ArrayList<>(plan.sides());
    this.c3b = plan.c3b();
    this.takeoverBlocks = plan.takeoverBlocks();
    this.retentionBundles = plan.retentionBundles();
    this.net = plan.net();
    this.machine = plan.machine();
    this.traffic = plan.traffic();
    this.faults = new ArrayList<>(plan.faults());
    this.byzantine = new TreeMap<>(plan.byzantine());
    this.healAtMillis = plan.healAtMillis();
    this.wire = plan.wire();
  }

  SimPlan plan() {
    return new SimPlan(
        seed,
        sides,
        c3b,
        takeoverBlocks,
        retentionBundles,
        net,
        machine,
        traffic,
        faults,
        byzantine,
        healAtMillis,
        wire);
  }

  void removeNode(int removed) {
    SimPlan plan = plan();
    List<Stake> stakes = new ArrayList<>(plan.table(plan.sideOf(removed)).stakes());
    stakes.remove(plan.indexOf(removed));
    setStakes(plan.sideOf(removed), stakes);
    renumber(without(removed, 1), Optional::of);
  }

  void removeSide(int removed) {
    int first = plan().nodeOf(removed, 0);
    int size = sides.remove(removed).table().size();
    renumber(without(first, size), without(removed, 1));
    int nodes = plan().nodes();
    faults.removeIf(fault -> fault instanceof Fault.Partition cut && cut.group().size() == nodes);
  }

  /** Sets every non-zero stake on the chain with index {@code side} to one unit. */
  void equalStakes(int side) {
    List<Stake> stakes = sides.get(side).table().stakes();
    setStakes(side, stakes.stream().map(stake -> stake.isZero() ? stake : Stake.of(1)).toList());
  }

  /**
   * Sets an earlier time, {@code millis}, at which all temporary faults end. Faults that would
   * begin at or after that time are removed.
   */
  void healAt(long millis) {
    healAtMillis = millis;
    faults.removeIf(fault -> fault.from() >= millis);
    faults.replaceAll(
        fault -> fault.to() == Fault.FOREVER ? fault : fault.until(Math.min(fault.to(), millis)));
  }

  private void setStakes(int side, List<Stake> stakes) {
    if (!stakes.stream().allMatch(Stake::isZero)) {
      StakeTable before = sides.get(side).table();
      StakeTable table =
          SimPlan.newTable(before.rsm().value(), stakes, total -> rescaled(before, total));
      sides.set(side, new SimPlan.Side(table, sides.get(side).chain()));
    }
  }

  /**
   * Returns the validator set's fault model, adapted to the total stake {@code total}. A BFT or CFT
   * model is recomputed. In any other model, {@code u} and {@code r} are lowered only as far as the
   * new total requires.
   */
  static FaultModel rescaled(StakeTable table, Stake total) {
    FaultModel before = table.faultModel();
    if (before.equals(FaultModel.bft(table.total()))) {
      return FaultModel.bft(total);
    }
    if (before.equals(FaultModel.cft(table.total()))) {
      return FaultModel.cft(total);
    }
    BigInteger most = total.units().subtract(BigInteger.ONE);
    BigInteger r = before.r().units().min(most.divide(THREE));
    BigInteger u = before.u().units().min(most.subtract(r).shiftRight(1));
    return new FaultModel(new Stake(u), new Stake(r));
  }

  /** Maps an old node or chain index to its new one; empty if the node or chain was removed. */
  private interface Numbering {
    Optional<Integer> of(int number);

    default Set<Integer> of(Set<Integer> numbers) {
      return numbers.stream().flatMap(number -> of(number).stream()).collect(Collectors.toSet());
    }
  }

  private static Numbering without(int first, int count) {
    return number -> {
      if (number < first) {
        return Optional.of(number);
      }
      return number < first + count ? Optional.empty() : Optional.of(number - count);
    };
  }

  private void renumber(Numbering nodes, Numbering chains) {
    List<Fault> kept =
        faults.stream().flatMap(fault -> renumbered(fault, nodes, chains).stream()).toList();
    faults.clear();
    faults.addAll(kept);
    Map<Integer, Set<Misbehaviour>> before = new TreeMap<>(byzantine);
    byzantine.clear();
    before.forEach((node, acts) -> nodes.of(node).ifPresent(now -> byzantine.put(now, acts)));
  }

  private static Optional<Fault> renumbered(Fault fault, Numbering nodes, Numbering chains) {
    return switch (fault) {
      case Fault.Partition cut ->
          Optional.of(nodes.of(cut.group()))
              .filter(group -> !group.isEmpty())
              .map(group -> Altered.of(fault, "group", group));
      case Fault.Overload load -> Optional.of(fault);
      case Fault.ChainHalt halt ->
          chains.of(halt.side()).map(side -> Altered.of(fault, "side", side));
      case Fault.TablesEnd end ->
          chains.of(end.side()).map(side -> Altered.of(fault, "side", side));
      case Fault.NewEpoch(int side, int places, Set<Integer> excluded, long from, long to) ->
          chains.of(side).map(now -> new Fault.NewEpoch(now, places, nodes.of(excluded), from, to));
      default ->
          nodes.of(fault.nodes().iterator().next()).map(node -> Altered.of(fault, "node", node));
    };
  }
}
