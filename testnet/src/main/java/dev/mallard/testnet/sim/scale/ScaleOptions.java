package dev.mallard.testnet.sim.scale;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.ChainProfile;
import dev.mallard.testnet.sim.plan.MachinePlan;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import dev.mallard.testnet.sim.plan.NetPlan;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.plan.TrafficPlan;
import dev.mallard.testnet.sim.plan.WirePlan;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What a scale run goes through: every size with every spread of stake and every share of it
 * silent.
 *
 * @param sizes replicas a side
 * @param silentPercents of each side's stake: replicas that are up, hear everything and say nothing
 * @param transfersMax on each chain, one a second
 * @param messagesMax fewer transfers where more signatures than this would be verified
 */
public record ScaleOptions(
    List<Integer> sizes,
    List<ScaleStakes> stakes,
    List<Integer> silentPercents,
    int transfersMax,
    long messagesMax) {
  /** Above it more than r of a Byzantine table would be silent, and nothing is owed. */
  public static final int SILENT_PERCENT_MAX = 33;

  /** The first bundle is not measured alone: every replica hears of it. */
  public static final int TRANSFERS_MIN = 3;

  private static final int GAP_MILLIS = 1_000;

  public ScaleOptions {
    sizes = List.copyOf(sizes);
    stakes = List.copyOf(stakes);
    silentPercents = List.copyOf(silentPercents);
    sizes.forEach(size -> check("replicas a side", size, 1, StakeTable.VALIDATORS_MAX));
    silentPercents.forEach(
        percent -> check("percent of the stake silent", percent, 0, SILENT_PERCENT_MAX));
  }

  /** From a small network to the largest validator sets, as docs/SCALE.md shows them. */
  public static ScaleOptions defaults() {
    return new ScaleOptions(
        List.of(4, 10, 19, 50, 100, 300, 1000),
        List.of(ScaleStakes.values()),
        List.of(0, SILENT_PERCENT_MAX),
        200,
        4_000_000);
  }

  /** With only these sizes. */
  public ScaleOptions withSizes(List<Integer> chosen) {
    return new ScaleOptions(chosen, stakes, silentPercents, transfersMax, messagesMax);
  }

  /** With so many transfers at every size. */
  public ScaleOptions withTransfers(int transfers) {
    check("transfers", transfers, TRANSFERS_MIN, 10_000);
    return new ScaleOptions(sizes, stakes, silentPercents, transfers, Long.MAX_VALUE);
  }

  private static void check(String what, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(value + " " + what + ", must be " + min + " to " + max);
    }
  }

  /** Two calm chains whose replicas differ in stake alone. */
  SimPlan plan(int size, ScaleStakes spread, int silentPercent) {
    int transfers = Math.clamp(messagesMax / (8L * size * size), TRANSFERS_MIN, transfersMax);
    SimPlan.Side left = side(1, size, spread);
    SimPlan.Side right = side(2, size, spread);
    Map<Integer, Set<Misbehaviour>> silent = new HashMap<>();
    for (int side = 0; side < 2; side++) {
      StakeTable table = (side == 0 ? left : right).table();
      int first = side * size;
      silent(table, silentPercent, side)
          .forEach(index -> silent.put(first + index, Misbehaviour.SILENCE));
    }
    return new SimPlan(
        size,
        List.of(left, right),
        C3bParameters.defaults(),
        6,
        16,
        new NetPlan(20, 0, 0, 0, false),
        new MachinePlan(0, 0, 2, 0, MachinePlan.JOURNAL_COMMITS_MAX),
        new TrafficPlan(transfers, GAP_MILLIS, 0, 0, 0, 0),
        List.of(),
        silent,
        (long) transfers * GAP_MILLIS,
        WirePlan.CURRENT);
  }

  private static SimPlan.Side side(long rsm, int size, ScaleStakes spread) {
    return new SimPlan.Side(
        SimPlan.newTable(rsm, spread.of(size), FaultModel::bft), ChainProfile.calm(GAP_MILLIS, 0));
  }

  /** Replicas in a shuffled order, each that still fits below the percentage. */
  private static List<Integer> silent(StakeTable table, int percent, long seed) {
    List<Integer> order = new ArrayList<>(IntStream.range(0, table.size()).boxed().toList());
    Collections.shuffle(order, new Random(seed));
    BigInteger left =
        table.total().units().multiply(BigInteger.valueOf(percent)).divide(BigInteger.valueOf(100));
    List<Integer> silent = new ArrayList<>();
    for (int replica : order) {
      BigInteger stake = table.stakeOf(replica).units();
      if (stake.compareTo(left) <= 0) {
        left = left.subtract(stake);
        silent.add(replica);
      }
    }
    return silent;
  }
}
