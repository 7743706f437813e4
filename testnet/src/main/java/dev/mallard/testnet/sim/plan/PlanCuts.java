package dev.mallard.testnet.sim.plan;

import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** Takes replicas and time away from a plan, and what hangs on them with it. */
final class PlanCuts {
  private static final BigInteger THREE = BigInteger.valueOf(3);

  private static final int GONE = -1;

  private PlanCuts() {}

  /** Without a replica; what it did and suffered goes too. */
  static void removeNode(PlanBuilder draft, SimPlan plan, int gone) {
    int side = plan.sideOf(gone);
    StakeTable table = plan.sides().get(side).table();
    List<Stake> stakes = new ArrayList<>(table.stakes());
    stakes.remove(plan.indexOf(gone));
    setStakes(draft, side, stakes, table);
    renumber(draft, node -> without(node, gone, 1), same -> same);
  }

  /** Without a chain and its replicas; what befell them alone goes too. */
  static void removeSide(PlanBuilder draft, int gone) {
    int first = draft.plan().nodeOf(gone, 0);
    int size = draft.sides.get(gone).table().size();
    draft.sides.remove(gone);
    renumber(draft, node -> without(node, first, size), side -> without(side, gone, 1));
    int nodes = draft.plan().nodes();
    draft.faults.removeIf(
        fault -> fault instanceof Fault.Partition cut && cut.group().size() == nodes);
  }

  private static void renumber(PlanBuilder draft, IntUnaryOperator nodes, IntUnaryOperator sides) {
    List<Fault> faults = new ArrayList<>();
    draft.faults.forEach(fault -> renumbered(fault, nodes, sides).ifPresent(faults::add));
    draft.faults.clear();
    draft.faults.addAll(faults);
    Map<Integer, Set<Misbehaviour>> byzantine = new TreeMap<>();
    draft.byzantine.forEach((node, acts) -> at(node, nodes).ifPresent(n -> byzantine.put(n, acts)));
    draft.byzantine.clear();
    draft.byzantine.putAll(byzantine);
  }

  /** Every replica that has stake has one unit. */
  static void equalStakes(PlanBuilder draft, SimPlan plan, int side) {
    StakeTable table = plan.sides().get(side).table();
    List<Stake> stakes =
        table.stakes().stream().map(stake -> stake.isZero() ? stake : Stake.of(1)).toList();
    setStakes(draft, side, stakes, table);
  }

  private static void setStakes(
      PlanBuilder draft, int side, List<Stake> stakes, StakeTable before) {
    Stake total =
        new Stake(stakes.stream().map(Stake::units).reduce(BigInteger.ZERO, BigInteger::add));
    if (total.isZero()) {
      return;
    }
    StakeTable table =
        SimPlan.table(
            before.rsm().value(), stakes, model(before.faultModel(), before.total(), total));
    draft.sides.set(side, new SimPlan.Side(table, draft.sides.get(side).chain()));
  }

  /** The same kind of model for another total; a model of its own is kept as far as it is sound. */
  static FaultModel model(FaultModel before, Stake totalBefore, Stake total) {
    if (before.equals(FaultModel.bft(totalBefore))) {
      return FaultModel.bft(total);
    }
    if (before.equals(FaultModel.cft(totalBefore))) {
      return FaultModel.cft(total);
    }
    BigInteger most = total.units().subtract(BigInteger.ONE);
    BigInteger r = before.r().units().min(most.divide(THREE));
    BigInteger u = before.u().units().min(most.subtract(r).shiftRight(1));
    return new FaultModel(new Stake(u), new Stake(r));
  }

  /** A number after some have gone; {@link #GONE} for one of these. */
  private static int without(int number, int first, int count) {
    if (number < first) {
      return number;
    }
    return number < first + count ? GONE : number - count;
  }

  private static Optional<Fault> renumbered(
      Fault fault, IntUnaryOperator nodes, IntUnaryOperator sides) {
    return switch (fault) {
      case Fault.Partition cut -> {
        Set<Integer> group = new HashSet<>();
        cut.group().forEach(node -> at(node, nodes).ifPresent(group::add));
        Fault left = new Fault.Partition(group, cut.isOneWay(), cut.from(), cut.to());
        yield group.isEmpty() ? Optional.empty() : Optional.of(left);
      }
      case Fault.ChainHalt halt ->
          at(halt.side(), sides).map(side -> Altered.of(fault, "side", side));
      case Fault.TablesEnd end ->
          at(end.side(), sides).map(side -> Altered.of(fault, "side", side));
      case Fault.NewEpoch next -> {
        Set<Integer> away = new HashSet<>();
        next.away().forEach(node -> at(node, nodes).ifPresent(away::add));
        yield at(next.side(), sides)
            .map(side -> new Fault.NewEpoch(side, next.places(), away, next.from(), next.to()));
      }
      default ->
          at(fault.nodes().iterator().next(), nodes).map(node -> Altered.of(fault, "node", node));
    };
  }

  private static Optional<Integer> at(int number, IntUnaryOperator numbers) {
    int now = numbers.applyAsInt(number);
    return now == GONE ? Optional.empty() : Optional.of(now);
  }

  // --- time ---

  /** Heals earlier; faults that would begin later go, others end by then. */
  static void healAt(PlanBuilder draft, long millis) {
    draft.healAtMillis = millis;
    draft.faults.removeIf(fault -> fault.from() >= millis);
    draft.faults.replaceAll(
        fault -> fault.to() == Fault.FOR_EVER ? fault : until(fault, Math.min(fault.to(), millis)));
  }

  /** The fault with another end. */
  static Fault until(Fault fault, long to) {
    return Altered.of(fault, "to", to);
  }
}
