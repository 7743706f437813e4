package dev.mallard.testnet.sim.scale;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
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
 * The parameters of a scalability measurement, which simulates every combination of {@code sizes},
 * {@code stakes} and {@code silentPercents}.
 *
 * @param sizes the numbers of replicas per chain
 * @param silentPercents the percentages of each chain's stake held by replicas that stay connected
 *     and receive messages, but send none
 * @param transfersMax the maximum number of transfers on each chain, sent at one per second
 * @param messagesMax the approximate budget of messages in one run, which reduces the number of
 *     transfers for large sets
 */
public record ScaleOptions(
    List<Integer> sizes,
    List<ScaleStakes> stakes,
    List<Integer> silentPercents,
    int transfersMax,
    long messagesMax) {
  /**
   * The highest percentage of stake that can belong to silent replicas, which send no messages.
   * More would exceed {@code r} in a BFT validator set, so the guarantees would not apply.
   */
  public static final int SILENT_PERCENT_MAX = 33;

  /**
   * The minimum number of transfers per chain. More than one is needed because a stream's first
   * bundle causes extra messages to every replica, and so does not show the usual cost.
   */
  public static final int TRANSFERS_MIN = 3;

  private static final int GAP_MILLIS = 1_000;

  public ScaleOptions {
    sizes = List.copyOf(sizes);
    stakes = List.copyOf(stakes);
    silentPercents = List.copyOf(silentPercents);
    sizes.forEach(size -> check("replicas per side", size, 1, StakeTable.VALIDATORS_MAX));
    silentPercents.forEach(
        percent -> check("percent of the stake silent", percent, 0, SILENT_PERCENT_MAX));
  }

  /** Returns the options used for docs/reference/SCALE.md, from 4 to 1,000 replicas per chain. */
  public static ScaleOptions defaults() {
    return new ScaleOptions(
        List.of(4, 10, 19, 50, 100, 300, 1000),
        List.of(ScaleStakes.values()),
        List.of(0, SILENT_PERCENT_MAX),
        200,
        4_000_000);
  }

  public ScaleOptions withSizes(List<Integer> chosen) {
    return new ScaleOptions(chosen, stakes, silentPercents, transfersMax, messagesMax);
  }

  /**
   * Returns a copy that sends exactly this many transfers on each chain, whatever the number of
   * replicas.
   */
  public ScaleOptions withTransfers(int transfers) {
    check("transfers", transfers, TRANSFERS_MIN, 10_000);
    return new ScaleOptions(sizes, stakes, silentPercents, transfers, Long.MAX_VALUE);
  }

  private static void check(String label, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(value + " " + label + ", must be " + min + " to " + max);
    }
  }

  /**
   * Returns a plan with two fault-free chains of {@code size} replicas each. On each chain,
   * replicas with up to {@code silentPercent} percent of the stake stay connected but send nothing.
   */
  SimPlan plan(int size, ScaleStakes distribution, int silentPercent) {
    int transfers = Math.clamp(messagesMax / (8L * size * size), TRANSFERS_MIN, transfersMax);
    SimPlan.Side left = side(1, size, distribution);
    SimPlan.Side right = side(2, size, distribution);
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

  private static SimPlan.Side side(long rsm, int size, ScaleStakes distribution) {
    return new SimPlan.Side(
        SimPlan.newTable(rsm, distribution.of(size), FaultModel::bft),
        ChainProfile.faultFree(GAP_MILLIS, 0));
  }

  /**
   * Returns the indexes of randomly chosen replicas that together hold at most {@code percent}
   * percent of the stake.
   */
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
