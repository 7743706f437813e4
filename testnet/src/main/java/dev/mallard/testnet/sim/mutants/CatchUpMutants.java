package dev.mallard.testnet.sim.mutants;

import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Mutants that fetch or serve too many bundles when a replica catches up, which takes capacity from
 * new bundles ([CATCH-1], [GC-2]).
 */
final class CatchUpMutants {
  /** A bundle count that no run reaches. */
  private static final int ALL_BUNDLES = 10_000;

  private CatchUpMutants() {}

  /** Returns a mutant that serves every fetch of a local peer, ignoring the rate limit. */
  static Mutant servingUnlimited() {
    return Replacing.perRun(() -> serving(requested -> requested));
  }

  /**
   * Returns a mutant that responds to a fetch with all consecutive bundles that it stores, starting
   * at the first requested one, however few were requested.
   */
  static Mutant servingEverything() {
    return Replacing.perRun(() -> serving(requested -> ALL_BUNDLES));
  }

  private static Mutant serving(IntUnaryOperator countToServe) {
    return new Mutant() {
      private final Map<Integer, ReplicaPorts> ports = new HashMap<>();

      @Override
      public ReplicaPorts ports(SimReplica replica, ReplicaPorts original) {
        ports.put(replica.node(), original);
        return original;
      }

      @Override
      public @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
        ReplicaPorts replicaPorts = ports.get(to.node());
        if (replicaPorts == null
            || !(message instanceof PeerMessage.FetchMessage requested)
            || !to.isLocal(from)
            || requested.count() > to.values().c3b().fetchBatchBundles()) {
          return message;
        }
        int count = countToServe.applyAsInt(requested.count());
        serve(replicaPorts, to, from, requested.from(), requested.from() + count);
        return null;
      }
    };
  }

  private static void serve(ReplicaPorts ports, SimReplica server, int peer, long from, long end) {
    try {
      for (long k = from; k < end; k++) {
        Optional<CertifiedBundle> held = ports.journal().readInbound(server.values().incoming(), k);
        if (held.isEmpty()) {
          return;
        }
        CertifiedBundle bundle = held.get();
        server.send(
            peer,
            new PeerMessage.BundleMessage(
                new OfferedBundle(bundle.header(), bundle.body(), bundle.proof()), 0, 0));
      }
    } catch (StoreException unreadable) {
      // A replica that cannot read its store serves nothing.
    }
  }

  /**
   * Returns a mutant whose destination replicas treat every bundle that a source replica announces
   * as certified as if it were quacked.
   */
  static Mutant announcedIsQuacked() {
    return Replacing.arrival((to, from, message) -> {
      return switch (message) {
        case PeerMessage.AnnounceMessage received ->
            new PeerMessage.AnnounceMessage(received.stream(), received.top(), received.top());
        case PeerMessage.BundleMessage reported ->
            new PeerMessage.BundleMessage(reported.bundle(), reported.top(), reported.top());
        default -> message;
      };
    });
  }

  /** Returns a mutant that sends each fetch to all local peers. */
  static Mutant fetchingFromAllPeers() {
    return MessageMutants.sending((from, to, message) -> {
      if (message instanceof PeerMessage.FetchMessage) {
        from.sendToLocalPeers(message);
        return null;
      }
      return message;
    });
  }
}
