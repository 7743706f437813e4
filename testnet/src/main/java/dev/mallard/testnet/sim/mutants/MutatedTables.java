package dev.mallard.testnet.sim.mutants;

import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/** Builds validator sets with wrong stakes or fault models, for use in mutants. */
final class MutatedTables {
  private MutatedTables() {}

  /**
   * Returns the same validators with the bounds {@code u} and {@code r}. Negative bounds become
   * zero, and {@code r} is capped at {@code u}.
   */
  static StakeTable withBounds(StakeTable table, BigInteger u, BigInteger r) {
    BigInteger byzantine = r.min(u).max(BigInteger.ZERO);
    return rebuilt(
        table,
        table.stakes(),
        new FaultModel(new Stake(u.max(BigInteger.ZERO)), new Stake(byzantine)));
  }

  /** Returns the validator set with {@code u}, the stake that may fail, reduced by one unit. */
  static StakeTable withULoweredByOne(StakeTable table) {
    BigInteger u = table.faultModel().u().units().subtract(BigInteger.ONE);
    return withBounds(table, u, table.faultModel().r().units());
  }

  /**
   * Returns the validator set with {@code r}, the stake that may be Byzantine, reduced by one unit.
   */
  static StakeTable withRLoweredByOne(StakeTable table) {
    BigInteger r = table.faultModel().r().units().subtract(BigInteger.ONE);
    return withBounds(table, table.faultModel().u().units(), r);
  }

  /** Returns the validator set with a fault model that tolerates no faults. */
  static StakeTable faultFree(StakeTable table) {
    return withBounds(table, BigInteger.ZERO, BigInteger.ZERO);
  }

  /**
   * Returns the validator set with the crash fault tolerance (CFT) model: no stake is Byzantine,
   * and just under half may crash.
   */
  static StakeTable crashOnly(StakeTable table) {
    return rebuilt(table, table.stakes(), FaultModel.cft(table.total()));
  }

  /**
   * Returns a BFT validator set in which each validator has one unit of stake, so that quorums
   * count validators instead of stake.
   */
  static StakeTable equalStakes(StakeTable table) {
    List<Stake> ones = table.stakes().stream().map(stake -> Stake.of(1)).toList();
    return rebuilt(table, ones, FaultModel.bft(Stake.of(ones.size())));
  }

  /** Returns the validator set with all stake assigned to {@code self}. */
  static StakeTable soleStaker(StakeTable table, ReplicaId self) {
    List<Stake> stakes =
        table.replicas().stream().map(each -> Stake.of(each.equals(self) ? 1 : 0)).toList();
    return rebuilt(table, stakes, new FaultModel(Stake.ZERO, Stake.ZERO));
  }

  private static StakeTable rebuilt(StakeTable table, List<Stake> stakes, FaultModel model) {
    List<Validator> validators =
        IntStream.range(0, table.size())
            .mapToObj(i -> new Validator(i, table.keyOf(i), stakes.get(i)))
            .toList();
    return new StakeTable(table.rsm(), table.epoch(), validators, model);
  }
}
