package dev.mallard.c3b;

import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.base.PeerFault;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.OfferedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that can happen to a stream's replica. Inputs of a {@link Sender} come to the source
 * side of a stream, those of a {@link Receiver} to its destination side. The time of an input is
 * handed over beside it: milliseconds of any clock that never goes back.
 */
public sealed interface Input {
  /** What the source side of a stream takes. */
  sealed interface Sender extends Input {}

  /** What the destination side of a stream takes. */
  sealed interface Receiver extends Input {}

  /**
   * Time has passed; owed at least every {@code C3bParameters.tickMillis} while anything is
   * outstanding.
   */
  record Tick() implements Sender, Receiver {}

  /** Others validate now, here or there: the newest stake tables are to be asked for again. */
  record TablesChanged() implements Sender, Receiver {}

  /**
   * How acks travel from now on ([ACK-3]); all to all until this is first said.
   *
   * @param hasCollectors whether acks go to collectors instead of to every source replica
   * @param released the other chain's replicas that know no collectors
   */
  record RoutesChanged(boolean hasCollectors, Set<ReplicaId> released) implements Sender, Receiver {
    /** Every ack goes to everybody. */
    public static final RoutesChanged ALL_TO_ALL = new RoutesChanged(false, Set.of());

    public RoutesChanged {
      released = Set.copyOf(released);
    }
  }

  /**
   * A local peer has shared a quack ([QUACK-3]).
   *
   * @param acks verified; none if the quack is no news here, and so was not verified
   */
  record QuackShared(long quacked, Map<ReplicaId, SignedAck> acks) implements Sender {
    public QuackShared {
      acks = Map.copyOf(acks);
    }
  }

  /** The source has taken back what it announced ([EPOCH-9]). */
  record SourceRewound() implements Receiver {}

  /** The next bundle in order has its certificate ([CERT-2]). */
  record BundleCertified(CertifiedBundle bundle) implements Sender {}

  /**
   * A replica of the destination acknowledged; its signature has been verified ([ACK-1]).
   *
   * @param cumulative p: it holds every bundle up to it
   * @param crossing the last bundle that came to it straight from the source, unsigned ([LOSS-1])
   */
  record AckArrived(
      ReplicaId replica, long cumulative, PhiList phi, LastCrossing crossing, SignedAck proof)
      implements Sender {}

  /**
   * Others are seen to be down, or up again ([DLV-5]).
   *
   * @param down of both sides
   */
  record PeersChanged(Set<ReplicaId> down) implements Sender {
    public PeersChanged {
      down = Set.copyOf(down);
    }
  }

  /**
   * A bundle arrived: unbelieved.
   *
   * @param from a replica of the source, or another one of the destination: a broadcast ([RECV-2])
   *     or an answer to a fetch ([GC-2])
   */
  record BundleOffered(ReplicaId from, OfferedBundle bundle) implements Receiver {}

  /** The verifier passed a bundle that {@link Effect.VerifyBundle} named. */
  record BundleVerified(ReplicaId from, CertifiedBundle bundle) implements Receiver {}

  /** The verifier turned a bundle down. */
  record BundleRefused(ReplicaId from, OfferedBundle bundle, Optional<PeerFault> fault)
      implements Receiver {}

  /** These bundles are durable: the fsync has returned ([RECV-3]). */
  record BundlesJournaled(List<CertifiedBundle> bundles) implements Receiver {
    public BundlesJournaled {
      bundles = List.copyOf(bundles);
    }
  }

  /**
   * A replica of the source told how far it is ([SEND-3]); rides on every frame.
   *
   * @param top the highest bundle it knows to be certified
   * @param quacked the highest cumulatively quacked one
   */
  record Announced(ReplicaId replica, long top, long quacked) implements Receiver {}

  /**
   * The local chain's Inbox has accepted bundles up to a number ([GC-3]).
   *
   * @param sequence at the finalized block
   * @param count entries accepted up to that bundle
   */
  record InboxFinalized(long sequence, long count) implements Receiver {}

  /**
   * A replica of the destination asks for bundles that it misses: another one first, and the source
   * where nobody has them any more ([GC-2], [EPOCH-4]).
   */
  record FetchAsked(ReplicaId peer, long from, int count) implements Sender, Receiver {}

  /**
   * A replica of the destination asks for another signature under a bundle, in an epoch whose
   * validators its chain believes ([EPOCH-8]).
   */
  record RenewalAsked(ReplicaId peer, Epoch epoch, long sequence) implements Sender {}
}
