package dev.mallard.testnet.sim.plan;

import dev.mallard.stake.FaultModel;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Validates a {@link SimPlan}. In every validator set, Byzantine stake must be at most {@code r},
 * and Byzantine plus permanently crashed stake at most {@code u}; otherwise the protocol's
 * guarantees do not apply. Counts and times must be in range, and all faults must begin before
 * {@link SimPlan#healAtMillis}, the time at which temporary faults end.
 */
public final class PlanRules {
  private static final int COUNT_MAX = 1_000_000;
  private static final long MILLIS_MAX = 86_400_000;

  private PlanRules() {}

  /** Returns the reason why the plan is invalid, or an empty string if it is valid. */
  public static String validationError(SimPlan plan) {
    String size = rangeError(plan);
    if (!size.isEmpty()) {
      return size;
    }
    for (int side = 0; side < plan.sides().size(); side++) {
      for (StakeTable table : plan.tables(side)) {
        String stakes = stakeError(plan, side, table);
        if (!stakes.isEmpty()) {
          return stakes;
        }
      }
    }
    return plan.faults().stream()
        .filter(fault -> fault.from() >= plan.healAtMillis() || fault.to() < fault.from())
        .map(
            fault -> fault + " must begin before it ends and before " + plan.healAtMillis() + " ms")
        .findFirst()
        .orElse("");
  }

  /**
   * Returns an error if too much stake is Byzantine or permanently crashed in the given validator
   * set, or else an empty string.
   */
  private static String stakeError(SimPlan plan, int side, StakeTable table) {
    FaultModel model = table.faultModel();
    String subject = "Byzantine replicas of side " + plan.sideName(side);
    IntPredicate isByzantine = plan.byzantine()::containsKey;
    BigInteger byzantine = stake(plan, table, plan.nodesOf(side).filter(isByzantine));
    if (byzantine.compareTo(model.r().units()) > 0) {
      return subject + " have stake " + byzantine + ", at most r = " + model.r();
    }
    BigInteger failing =
        stake(plan, table, plan.nodesOf(side).filter(isByzantine.or(plan::isPermanentlyCrashed)));
    subject += " and permanently crashed replicas";
    return failing.compareTo(model.u().units()) <= 0
        ? ""
        : subject + " have stake " + failing + ", at most u = " + model.u();
  }

  /** Returns an error if a count, time or node number is out of range, or else an empty string. */
  private static String rangeError(SimPlan plan) {
    List<Integer> counts =
        List.of(
            plan.takeoverBlocks(),
            plan.retentionBundles(),
            plan.net().delayMillis(),
            plan.net().jitterMillis(),
            plan.machine().lagMillis(),
            plan.machine().workMillis(),
            plan.machine().fsyncMillis(),
            plan.machine().rpcMillis(),
            plan.machine().journalCommits(),
            plan.traffic().transfers(),
            plan.traffic().gapMillis(),
            plan.traffic().probes());
    if (plan.sides().size() < 2 || plan.sides().size() > SideSpec.SIDES_MAX) {
      return "there must be 2 to " + SideSpec.SIDES_MAX + " chains, not " + plan.sides().size();
    }
    if (counts.stream().anyMatch(count -> count < 0 || count > COUNT_MAX)) {
      return "numbers must be 0 to "
          + COUNT_MAX
          + ", but some in this plan are not: "
          + plan.describe();
    }
    if (plan.healAtMillis() < 0 || plan.healAtMillis() > MILLIS_MAX) {
      return "healAtMillis must be 0 to " + MILLIS_MAX + ", not " + plan.healAtMillis();
    }
    return Stream.concat(
            plan.byzantine().keySet().stream(),
            plan.faults().stream().flatMap(fault -> fault.nodes().stream()))
        .filter(node -> node < 0 || node >= plan.nodes())
        .findFirst()
        .map(node -> "there is no node " + node + ", only 0 to " + (plan.nodes() - 1))
        .orElse("");
  }

  static BigInteger stake(SimPlan plan, StakeTable table, IntStream nodes) {
    return nodes
        .flatMap(node -> table.indexOf(plan.replicaOf(node)).stream())
        .mapToObj(place -> table.stakeOf(place).units())
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
