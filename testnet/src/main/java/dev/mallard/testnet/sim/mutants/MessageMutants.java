package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SignerRecovery;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.forward.ForwardingTransport;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Mutants that alter, drop or repeat peer messages. */
final class MessageMutants {
  private MessageMutants() {}

  /** Maps an outgoing message to the message that is actually sent, or to null to drop it. */
  interface Interceptor {
    @Nullable PeerMessage intercept(SimReplica from, ReplicaId to, PeerMessage message);
  }

  /** Returns a mutant that passes every outgoing message through {@code interceptor}. */
  static Mutant sending(Interceptor interceptor) {
    return Replacing.transport((replica, original) -> {
      return new ForwardingTransport(
          original,
          (to, message) -> {
            PeerMessage replacement = interceptor.intercept(replica, to, message);
            return replacement == null || original.send(to, replacement);
          });
    });
  }

  /** Returns a mutant that never sends messages of the given type. */
  static Mutant without(Class<? extends PeerMessage> kind) {
    return sending((from, to, message) -> kind.isInstance(message) ? null : message);
  }

  static @Nullable PeerMessage phiOffByOne(SimReplica from, ReplicaId to, PeerMessage message) {
    if (!(message instanceof PeerMessage.AckMessage ack) || ack.phi().length() < 2) {
      return message;
    }
    long[] words = ack.phi().words();
    words[0] = words[0] << 1 | 1;
    return new PeerMessage.AckMessage(
        ack.ack(), PhiList.of(words, ack.phi().length()), ack.crossing());
  }

  static @Nullable PeerMessage oneAhead(SimReplica from, ReplicaId to, PeerMessage message) {
    if (!(message instanceof PeerMessage.AckMessage ack)) {
      return message;
    }
    SignedAck signed = ack.ack();
    long more = signed.cumulative() + 1;
    AckDigest digests = new AckDigest(signed.stream().source());
    Signature signature = from.key().sign(digests.of(signed.stream(), signed.epoch(), more));
    return Altered.of(
        ack, "ack", Altered.of(signed, Map.of("cumulative", more, "signature", signature)));
  }

  static @Nullable PeerMessage noBroadcast(SimReplica from, ReplicaId to, PeerMessage message) {
    return message instanceof PeerMessage.BundleMessage && !isRemote(from, to) ? null : message;
  }

  static @Nullable PeerMessage acksToOne(SimReplica from, ReplicaId to, PeerMessage message) {
    boolean isFirst = to.equals(from.values().topology().remoteTable().replica(0));
    return message instanceof PeerMessage.AckMessage && !isFirst ? null : message;
  }

  /** Returns a mutant that sends no messages of the given type to former validators. */
  static Mutant notSendingToFormer(Class<? extends PeerMessage> kind) {
    return sending((from, to, message) -> {
      Topology topology = from.values().topology();
      StakeTable now = isRemote(from, to) ? topology.remoteTable() : topology.localTable();
      return kind.isInstance(message) && now.indexOf(to).isEmpty() ? null : message;
    });
  }

  /** Returns a mutant that fetches only from current local validators. */
  static Mutant fetchingFromCurrentLocalsOnly() {
    return sending((from, to, message) -> {
      boolean isLocalValidator = from.values().topology().localTable().indexOf(to).isPresent();
      return message instanceof PeerMessage.FetchMessage && !isLocalValidator ? null : message;
    });
  }

  /**
   * Returns a mutant whose replicas stop sending messages of the given type once they leave the
   * validator set.
   */
  static Mutant silentAfterExit(Class<? extends PeerMessage> kind) {
    return sending((from, to, message) -> {
      Topology topology = from.values().topology();
      boolean hasLeft = topology.localTable().indexOf(topology.self()).isEmpty();
      return hasLeft && kind.isInstance(message) ? null : message;
    });
  }

  /** Returns a mutant that drops all messages from former validators. */
  static Mutant ignoringFormer() {
    return Replacing.arrival((to, from, message) -> to.isCurrentValidator(from) ? message : null);
  }

  /**
   * Returns a mutant that sends each message of the given type {@code times} times if the recipient
   * is remote.
   */
  static Mutant repeating(int times, Class<? extends PeerMessage> kind) {
    return sending((from, to, message) -> {
      for (int i = 1; i < times && kind.isInstance(message) && isRemote(from, to); i++) {
        from.send(from.peer(to).node(), message);
      }
      return message;
    });
  }

  private static boolean isRemote(SimReplica from, ReplicaId to) {
    return !to.rsm().equals(from.values().topology().localTable().rsm());
  }

  /** Returns a mutant that rebroadcasts, once, each bundle that it receives from a local peer. */
  static Mutant rebroadcasting() {
    Set<String> relayed = new HashSet<>();
    return Replacing.arrival((to, from, message) -> {
      if (message instanceof PeerMessage.BundleMessage bundle
          && to.isLocal(from)
          && relayed.add(to.name() + bundle.bundle().header())) {
        to.sendToLocalPeers(message);
      }
      return message;
    });
  }

  /**
   * Returns a mutant that accepts the address embedded in a simulated signature without checking
   * the digest.
   */
  static Mutant unboundSignatures() {
    SignerRecovery claimed =
        (_, signature) -> Optional.of(BridgeAddress.of(signature.compact().toArrayUnsafe(), 0));
    return Replacing.ports((replica, ports) -> Altered.of(ports, "scheme", claimed));
  }
}
