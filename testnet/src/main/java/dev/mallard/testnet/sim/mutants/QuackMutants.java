package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.QuackCertificate;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Mutants of ack collection, quack sharing and time-based resends. */
final class QuackMutants {
  private QuackMutants() {}

  private static boolean hasCollectors(SimReplica replica) {
    return replica.values().topology().localTable().size() > replica.values().allToAllMax();
  }

  /**
   * Returns a mutant that accepts any shared quack. It re-signs the quack's acks on arrival, so
   * that verification always passes.
   */
  static Mutant unverified() {
    return Replacing.arrival((to, from, message) -> {
      if (!(message instanceof PeerMessage.QuackMessage quack)) {
        return message;
      }
      AckDigest digests = new AckDigest(quack.proof().stream().source());
      Map<ReplicaId, SignedAck> acks = new HashMap<>(quack.proof().acks());
      acks.replaceAll((signer, ack) ->
          Altered.of(
              ack,
              "signature",
              to.peer(signer).key().sign(digests.of(ack.stream(), ack.epoch(), ack.cumulative()))));
      return with(quack, acks);
    });
  }

  private static PeerMessage with(PeerMessage.QuackMessage quack, Map<ReplicaId, SignedAck> acks) {
    QuackCertificate proof = quack.proof();
    return new PeerMessage.QuackMessage(
        quack.epoch(), new QuackCertificate(proof.stream(), proof.quacked(), acks));
  }

  static PeerMessage withoutAnAck(SimReplica from, ReplicaId to, PeerMessage message) {
    if (!(message instanceof PeerMessage.QuackMessage quack)) {
      return message;
    }
    TreeMap<ReplicaId, SignedAck> acks = new TreeMap<>(quack.proof().acks());
    acks.pollLastEntry();
    return acks.isEmpty() ? message : with(quack, acks);
  }

  static PeerMessage toAllSources(SimReplica from, ReplicaId to, PeerMessage message) {
    List<ReplicaId> sources = from.values().topology().remoteTable().replicas();
    if (message instanceof PeerMessage.AckMessage && sources.size() > from.values().allToAllMax()) {
      sources.stream()
          .filter(other -> !other.equals(to))
          .forEach(other -> from.send(from.peer(other).node(), message));
    }
    return message;
  }

  static @Nullable PeerMessage withoutPolls(SimReplica from, ReplicaId to, PeerMessage message) {
    boolean isPoll =
        message instanceof PeerMessage.AnnounceMessage announce
            && announce.top() > announce.quacked();
    return isPoll && hasCollectors(from) ? null : message;
  }

  static Mutant reversedResendOrder() {
    Mutant mutant = MachineMutants.schedule(QuackMutants::reversed);
    return new Mutant() {
      @Override
      public StateMachines machines(SimReplica replica, StateMachines original) {
        return hasCollectors(replica) ? mutant.machines(replica, original) : original;
      }
    };
  }

  private static Schedule reversed(Schedule original) {
    return MachineMutants.pairs(
        original,
        pairs -> {
          List<SendPair> walk = new ArrayList<>(pairs);
          Collections.reverse(walk.subList(1, walk.size()));
          return walk;
        });
  }
}
