package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Mutants that run with wrong protocol parameters. */
final class ValueMutants {
  private ValueMutants() {}

  private static Mutant of(UnaryOperator<ReplicaValues> mutation) {
    return new Mutant() {
      @Override
      public ReplicaValues values(SimReplica replica, ReplicaValues original) {
        return mutation.apply(original);
      }
    };
  }

  static Mutant parameters(UnaryOperator<C3bParameters> mutation) {
    return of(v -> Altered.of(v, "c3b", mutation.apply(v.c3b())));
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

  /** Quadruples the send window, in bundles and in bytes. */
  static C3bParameters wideWindow(C3bParameters p) {
    return Altered.of(
        p, Map.of("windowBundles", 4 * p.windowBundles(), "windowBytes", 4 * p.windowBytes()));
  }

  /**
   * Increases by one the number of slots in the transmission schedule's repeating cycle ({@code
   * quantum}), so that replicas compute a wrong schedule.
   */
  static C3bParameters quantumPlusOne(C3bParameters p) {
    return Altered.of(p, "quantum", p.quantum() + 1);
  }

  /**
   * Shortens the ack and heartbeat intervals so that an ack is sent on every tick, even if nothing
   * has changed.
   */
  static C3bParameters ackingEachTick(C3bParameters p) {
    return Altered.of(p, Map.of("ackIntervalMillis", 1, "heartbeatMillis", 1));
  }

  /** Sets the loss timeout to 1 ms, so that bundles count as lost before an ack can arrive. */
  static C3bParameters shortLossTimeout(C3bParameters p) {
    return Altered.of(
        p,
        Map.of(
            "lossTimeoutMillisInitial", 1, "lossTimeoutMillisMin", 1, "lossTimeoutMillisMax", 1));
  }

  /**
   * Raises the size of the fetches that are requested and served to 1,000 bundles, and sets the ack
   * interval to 1 ms.
   */
  static C3bParameters oversizedFetches(C3bParameters p) {
    return Altered.of(p, Map.of("ackIntervalMillis", 1, "fetchBatchBundles", 1_000));
  }
}
