package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.testnet.sim.forward.ForwardingLoop;
import dev.mallard.testnet.sim.forward.ForwardingTransport;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Mutants that send unnecessary traffic. Without faults, each bundle must be sent between the
 * chains only once, and the other traffic per bundle must not grow with time ([G-5]).
 */
final class ControlTrafficMutants {
  private ControlTrafficMutants() {}

  /**
   * Returns a mutant that, on every tick, resends to each peer the last message that matched {@code
   * filter}.
   */
  static Mutant eachTick(Predicate<PeerMessage> filter) {
    return Replacing.ports((replica, original) -> {
      Map<ReplicaId, PeerMessage> last = new LinkedHashMap<>();
      PeerTransport recording =
          new ForwardingTransport(
              original.peers(),
              (to, message) -> {
                if (filter.test(message)) {
                  last.put(to, message);
                }
                return original.peers().send(to, message);
              });
      Runnable repeat = () -> last.forEach(original.peers()::send);
      StreamLoop.Factory loops =
          name -> ForwardingLoop.withTickAction(original.loops().create(name), repeat);
      return Altered.of(original, Map.of("peers", recording, "loops", loops));
    });
  }

  /** Returns a mutant that sees the local peer with the given index as disconnected. */
  static Mutant seeingAsDisconnected(int local) {
    return Replacing.transport((replica, original) -> {
      ReplicaId disconnected = replica.values().topology().localTable().replica(local);
      return new ForwardingTransport(original, original::send) {
        @Override
        public boolean isConnected(ReplicaId peer) {
          return !peer.equals(disconnected) && super.isConnected(peer);
        }

        @Override
        public boolean isDependable(ReplicaId peer) {
          return isConnected(peer);
        }
      };
    });
  }

  /**
   * Lengthens an ack's phi-list by one bit for each acknowledged bundle, as if the list began at
   * the stream's first bundle, and clears all its bits. Other messages are returned unchanged.
   */
  static @Nullable PeerMessage phiFromFirstBundle(
      SimReplica from, ReplicaId to, PeerMessage message) {
    if (!(message instanceof PeerMessage.AckMessage ack)) {
      return message;
    }
    int bits = (int) ack.ack().cumulative() + ack.phi().length();
    long[] none = new long[bits / Long.SIZE + 1];
    return new PeerMessage.AckMessage(ack.ack(), PhiList.of(none, bits), ack.crossing());
  }
}
