package dev.mallard.testnet.sim.mutants;

import dev.mallard.certify.CertificateVerifier;
import dev.mallard.certify.CollectorOrder;
import dev.mallard.certify.Collectors;
import dev.mallard.certify.Routing;
import dev.mallard.keys.SignerRecovery;
import dev.mallard.net.PeerTransport;
import dev.mallard.replica.stream.ReplicaValues;
import dev.mallard.replica.stream.StateMachines;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.wire.PeerMessage;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/** Mutants of the routing of attestations and certificates ([CERT-4], [CERT-5]). */
final class CollectorMutants {
  private CollectorMutants() {}

  static List<NamedMutant> all() {
    return List.of(
        new NamedMutant(
            "attests-to-all",
            "attestations go to every peer even in a large validator set",
            routing(original -> Routing.ALL_TO_ALL)),
        new NamedMutant(
            "released-left-out",
            "nodes of older releases are treated as supporting collectors, and miss attestations",
            routing(sound ->
                new Routing(
                    sound.allToAllMax(), sound.quantum(), peer -> Routing.Link.COLLECTING))),
        new NamedMutant(
            "sender-skipped",
            "the scheduled sender gets no attestations, as if it were suspected to be down",
            attestingTo(rank -> rank != 0)),
        new NamedMutant(
            "never-widens",
            "attestations go to the first collectors only",
            attestingTo(rank -> rank >= 0 && rank < Collectors.FIRST_STAGE_SIZE)),
        new NamedMutant(
            "never-shares",
            "collectors do not share certificates",
            MessageMutants.without(PeerMessage.CertificateMessage.class)),
        new NamedMutant(
            "shares-each-tick",
            "the last certificate is shared again on every tick",
            ControlTrafficMutants.eachTick(PeerMessage.CertificateMessage.class::isInstance)),
        new NamedMutant(
            "collectors-believed",
            "a collector's certificate needs only half of the stake",
            acceptingHalfTheStake()),
        new NamedMutant(
            "conflicts-unrelayed",
            "an attestation that conflicts with the replica's own bundle is not relayed",
            withoutConflictsOf(1)),
        new NamedMutant(
            "evidence-unshared",
            "evidence of equivocation is not shared with peers",
            withoutConflictsOf(2)));
  }

  private static Mutant routing(UnaryOperator<Routing> mutation) {
    return Replacing.machines(
        new StateMachines() {
          @Override
          public Routing routing(ReplicaValues values, PeerTransport peers) {
            return mutation.apply(StateMachines.super.routing(values, peers));
          }
        });
  }

  /**
   * Returns a mutant that, in a validator set with collectors, sends attestations only to peers
   * whose rank satisfies {@code ranks}. A peer's rank is its position in the bundle's list of
   * collectors, or -1 if it is not in the list.
   */
  private static Mutant attestingTo(IntPredicate ranks) {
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

  private static Mutant acceptingHalfTheStake() {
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

  private static Mutant withoutConflictsOf(int statements) {
    return MessageMutants.sending((from, to, message) ->
        message instanceof PeerMessage.ConflictMessage conflict
                && conflict.statements().size() == statements
            ? null
            : message);
  }
}
