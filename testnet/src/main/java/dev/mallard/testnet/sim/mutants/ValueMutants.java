package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.replica.ReplicaValues;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Parameters that are wrong. */
final class ValueMutants {
  private ValueMutants() {}

  private static Mutant of(UnaryOperator<ReplicaValues> wrong) {
    return new Mutant() {
      @Override
      public ReplicaValues values(SimReplica replica, ReplicaValues sound) {
        return wrong.apply(sound);
      }
    };
  }

  static Mutant parameters(UnaryOperator<C3bParameters> wrong) {
    return of(v -> Altered.of(v, "c3b", wrong.apply(v.c3b())));
  }

  static Mutant retention(int change) {
    return of(v -> Altered.of(v, "retentionBundles", v.retentionBundles() + change));
  }

  static Mutant takeover(int blocks) {
    return of(v -> Altered.of(v, "delivery", Altered.of(v.delivery(), "takeoverBlocks", blocks)));
  }

  static Mutant blocksOnly() {
    return of(v ->
        Altered.of(
            v,
            "delivery",
            Altered.of(
                v.delivery(),
                Map.of("slotMillis", Long.MAX_VALUE, "stallMillis", Long.MAX_VALUE))));
  }

  /** Four times what may be in flight. */
  static C3bParameters wideWindow(C3bParameters p) {
    return Altered.of(
        p, Map.of("windowBundles", 4 * p.windowBundles(), "windowBytes", 4 * p.windowBytes()));
  }

  /** A schedule of another length than everybody else's. */
  static C3bParameters otherQuantum(C3bParameters p) {
    return Altered.of(p, "quantum", p.quantum() + 1);
  }

  /** Acks with every tick, whether there is news or not. */
  static C3bParameters ackingEachTick(C3bParameters p) {
    return Altered.of(p, Map.of("ackIntervalMillis", 1, "heartbeatMillis", 1));
  }

  /** Losses are assumed before an ack can be there. */
  static C3bParameters impatient(C3bParameters p) {
    return Altered.of(
        p,
        Map.of(
            "lossTimeoutMillisInitial", 1, "lossTimeoutMillisMin", 1, "lossTimeoutMillisMax", 1));
  }

  /** Fetches ask for more than a batch, and are served as much. */
  static C3bParameters greedy(C3bParameters p) {
    return Altered.of(p, Map.of("ackIntervalMillis", 1, "fetchBatchBundles", 1_000));
  }
}
