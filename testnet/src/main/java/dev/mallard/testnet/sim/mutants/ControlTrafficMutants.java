package dev.mallard.testnet.sim.mutants;

import dev.mallard.c3b.ack.PhiList;
import dev.mallard.net.PeerTransport;
import dev.mallard.replica.StreamLoop;
import dev.mallard.stake.ReplicaId;
import dev.mallard.testnet.sim.forward.ForwardingLoop;
import dev.mallard.testnet.sim.forward.ForwardingTransport;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.wire.PeerMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Mutants that send more traffic than [G-5] allows. */
final class ControlTrafficMutants {
  private ControlTrafficMutants() {}

  /**
   * Returns a mutant that, on every tick, resends to each peer the last message that matched {@code
   * which}.
   */
  static Mutant eachTick(Predicate<PeerMessage> which) {
    return Replacing.ports((replica, sound) -> {
      Map<ReplicaId, PeerMessage> last = new LinkedHashMap<>();
      PeerTransport remembering =
          new ForwardingTransport(
              sound.peers(),
              (to, message) -> {
                if (which.test(message)) {
                  last.put(to, message);
                }
                return sound.peers().send(to, message);
              });
      Runnable repeat = () -> last.forEach(sound.peers()::send);
      StreamLoop.Factory loops = name -> ForwardingLoop.ticking(sound.loops().create(name), repeat);
      return Altered.of(sound, Map.of("peers", remembering, "loops", loops));
    });
  }

  /** Returns a mutant that sees the local peer with the given index as disconnected. */
  static Mutant blindTo(int local) {
    return Replacing.transport((replica, sound) -> {
      ReplicaId unseen = replica.values().topology().localTable().replica(local);
      return new ForwardingTransport(sound, sound::send) {
        @Override
        public boolean isConnected(ReplicaId peer) {
          return !peer.equals(unseen) && super.isConnected(peer);
        }

        @Override
        public boolean isDependable(ReplicaId peer) {
          return isConnected(peer);
        }
      };
    });
  }

  /**
   * Replaces an ack's phi-list with an empty list that is long enough to start at the first bundle,
   * instead of after the cumulative number.
   */
  static @Nullable PeerMessage phiOfAll(SimReplica from, ReplicaId to, PeerMessage message) {
    if (!(message instanceof PeerMessage.AckMessage ack)) {
      return message;
    }
    int bits = (int) ack.ack().cumulative() + ack.phi().length();
    long[] none = new long[bits / Long.SIZE + 1];
    return new PeerMessage.AckMessage(ack.ack(), PhiList.of(none, bits), ack.crossing());
  }
}
