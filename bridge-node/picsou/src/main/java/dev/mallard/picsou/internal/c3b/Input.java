package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An event that a stream's state machine processes. {@link Sender} inputs go to the source side of
 * a stream, and {@link Receiver} inputs to its destination side. The caller passes the time with
 * each input, in milliseconds of any monotonic clock.
 */
public sealed interface Input {
  /** An input to the source side of a stream. */
  sealed interface Sender extends Input {}

  /** An input to the destination side of a stream. */
  sealed interface Receiver extends Input {}

  /**
   * Time has passed. The runtime must send a tick at least every {@code C3bParameters.tickMillis}
   * while the state machine is not idle.
   */
  record Tick() implements Sender, Receiver {}

  /**
   * The local or remote validator set has changed, so the state machine must read the newest sets
   * again.
   */
  record TablesChanged() implements Sender, Receiver {}

  /**
   * The routing of acks has changed ([ACK-3]). Until the first such input, every ack goes to every
   * source replica.
   *
   * @param hasCollectors whether acks go to collectors instead of to every source replica
   */
  record RoutesChanged(boolean hasCollectors) implements Sender, Receiver {
    /** The initial routing, in which every ack goes to every source replica. */
    public static final RoutesChanged ALL_TO_ALL = new RoutesChanged(false);
  }

  /**
   * A local peer has shared a quack ([QUACK-3]).
   *
   * @param acks the verified acks; empty if the quack covers no bundle that is still unquacked at
   *     this replica, and so was not verified
   */
  record QuackShared(long quacked, Map<ReplicaId, SignedAck> acks) implements Sender {
    public QuackShared {
      acks = Map.copyOf(acks);
    }
  }

  /**
   * The source's replicas now announce lower bundle numbers than before, as they do after a rewind
   * ([EPOCH-9]). The receiver must forget their earlier announcements.
   */
  record SourceRewound() implements Receiver {}

  /** All bundles up to {@code sequence} are durable, and wait to be attested ([FLOW-1]). */
  record BundlesBuilt(long sequence) implements Sender {}

  /** The next bundle in sequence has been certified ([CERT-2]). */
  record BundleCertified(CertifiedBundle bundle) implements Sender {}

  /**
   * A destination replica's ack has arrived, and its signature has been verified ([ACK-1]).
   *
   * @param cumulative the number p up to which the replica holds every bundle
   * @param crossing the bundle whose transmission delay may be measured ([LOSS-1]), usually the
   *     last one that the replica received directly from the source; not signed
   */
  record AckArrived(
      ReplicaId replica, long cumulative, PhiList phi, LastCrossing crossing, SignedAck proof)
      implements Sender {}

  /**
   * The set of replicas that are suspected to be down has changed ([DLV-5]).
   *
   * @param down all suspected replicas, of both chains
   */
  record PeersChanged(Set<ReplicaId> down) implements Sender, Receiver {
    public PeersChanged {
      down = Set.copyOf(down);
    }
  }

  /**
   * A bundle has arrived and is not yet verified.
   *
   * @param from a source replica, or a local peer that broadcasts the bundle ([RECV-2]) or responds
   *     to a fetch ([GC-2])
   */
  record BundleOffered(ReplicaId from, OfferedBundle bundle) implements Receiver {}

  /** The bundle of an {@link Effect.VerifyBundle} has passed verification. */
  record BundleVerified(ReplicaId from, CertifiedBundle bundle) implements Receiver {}

  /**
   * The bundle of an {@link Effect.VerifyBundle} was rejected.
   *
   * @param fault the sender's fault; empty if the sender is not to blame
   */
  record BundleRefused(ReplicaId from, OfferedBundle bundle, Optional<PeerFault> fault)
      implements Receiver {}

  /** These bundles are durable: the fsync has returned ([RECV-3]). */
  record BundlesJournaled(List<CertifiedBundle> bundles) implements Receiver {
    public BundlesJournaled {
      bundles = List.copyOf(bundles);
    }
  }

  /**
   * A source replica has announced its progress, either along with a bundle or in a separate
   * message ([SEND-3]).
   *
   * @param top the highest bundle that the replica knows to be certified
   * @param quacked the number up to which the replica knows all bundles to be quacked
   */
  record Announced(ReplicaId replica, long top, long quacked) implements Receiver {}

  /**
   * The local Inbox has accepted bundles up to a sequence number, in a finalized block ([GC-3]).
   *
   * @param sequence the last accepted bundle
   * @param count the number of entries accepted up to and including that bundle
   */
  record InboxFinalized(long sequence, long count) implements Receiver {}

  /**
   * The local Inbox has accepted bundles up to a sequence number in a finalized block, and some of
   * their entries are pending ([AVM-3]).
   */
  record InboxAccepted(long sequence) implements Receiver {}

  /**
   * A destination replica requests bundles that it lacks. It asks its local peers first, and falls
   * back to source replicas if they do not respond ([GC-2], [EPOCH-4]).
   */
  record FetchRequested(ReplicaId peer, long from, int count) implements Sender, Receiver {}

  /**
   * A destination replica requests a new attestation of a bundle, in an epoch whose validator set
   * its chain trusts ([EPOCH-8]).
   */
  record RenewalRequested(ReplicaId peer, Epoch epoch, long sequence) implements Sender {}
}
