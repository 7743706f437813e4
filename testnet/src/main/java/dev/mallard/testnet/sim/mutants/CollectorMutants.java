package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.certify.CollectorOrder;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.sign.SignerRecovery;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/** Mutants of the routing of attestations and certificates ([CERT-4], [CERT-5]). */
final class CollectorMutants {
  private CollectorMutants() {}

  static Mutant routing(UnaryOperator<Routing> mutation) {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public Routing routing(ReplicaValues values, PeerTransport peers) {
            return mutation.apply(StateMachines.super.routing(values, peers));
          }
        });
  }

  /**
   * Returns a mutant that sends attestations only to peers whose rank satisfies {@code ranks}. It
   * affects validator sets with collectors, the replicas that gather a bundle's attestations. A
   * peer's rank is its position in the bundle's list of collectors, or -1 if it is not in the list.
   */
  static Mutant attestingTo(IntPredicate ranks) {
    return MessageMutants.sending((from, to, message) ->
        message instanceof PeerMessage.AttestationMessage(var signed)
                && usesCollectors(from, to)
                && !ranks.test(rank(from.values(), signed.attestation().sequence(), to))
            ? null
            : message);
  }

  private static boolean usesCollectors(SimReplica from, ReplicaId to) {
    StakeTable table = from.values().topology().localTable();
    return to.rsm().equals(table.rsm()) && table.size() > from.values().allToAllMax();
  }

  private static int rank(ReplicaValues values, long sequence, ReplicaId peer) {
    return new CollectorOrder(values.topology().localTable(), values.c3b().quantum())
        .of(sequence)
        .indexOf(peer);
  }

  static Mutant acceptingHalfTheStake() {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public CertificateVerifier localVerifier(ReplicaValues values, SignerRecovery scheme) {
            return StateMachines.super
                .localVerifier(values, scheme)
                .trusting(MutatedTables.crashOnly(values.topology().localTable()));
          }
        });
  }

  static Mutant withoutConflictsOf(int statements) {
    return MessageMutants.sending((from, to, message) ->
        message instanceof PeerMessage.ConflictMessage conflict
                && conflict.statements().size() == statements
            ? null
            : message);
  }
}
