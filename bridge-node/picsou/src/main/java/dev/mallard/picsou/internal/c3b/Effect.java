package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import java.util.Map;

/**
 * An action that a replica's state machine asks the runtime to perform. The runtime executes
 * effects in order. An effect that must wait for the disk is emitted only after the input that
 * reports durability ({@link Input.BundlesJournaled}), so a runtime cannot get the order wrong.
 */
public sealed interface Effect {
  /** An effect of the source side of a stream. */
  sealed interface Sender extends Effect {}

  /** An effect of the destination side of a stream. */
  sealed interface Receiver extends Effect {}

  // --- source side ---

  /** Lets this replica attest the bundles up to {@code sequence} ([FLOW-1]). */
  record AttestUpTo(long sequence) implements Sender {}

  /**
   * Sends a bundle to a destination replica ([SEND-1]).
   *
   * @param round 0 for the first transmission, i for the i-th resend round ([SCHED-3])
   * @param top the highest certified bundle, announced with the bundle
   * @param quacked the number up to which all bundles are quacked, announced with the bundle
   *     ([SEND-3])
   */
  record SendBundle(ReplicaId receiver, CertifiedBundle bundle, int round, long top, long quacked)
      implements Sender {}

  /**
   * Tells a destination replica the highest certified bundle ({@code top}) and the quack frontier
   * ({@code quacked}), and thereby asks it for an ack ([SEND-3]).
   */
  record SendAnnounce(ReplicaId receiver, long top, long quacked) implements Sender {}

  /**
   * Reports that all bundles up to {@code quacked} are quacked. The runtime persists this number,
   * the quack frontier, and discards the state that it kept for sending those bundles ([GC-1]).
   *
   * @param proofs the newest signed ack of each replica that has acknowledged at least {@code
   *     quacked}; together they prove the quack ([QUACK-2])
   */
  record QuackAdvanced(long quacked, Map<ReplicaId, SignedAck> proofs) implements Sender {
    public QuackAdvanced {
      proofs = Map.copyOf(proofs);
    }
  }

  /**
   * Reports, for message status, that a single bundle has a quack ([QUACK-1]). Earlier bundles may
   * still lack one.
   */
  record BundleQuacked(long sequence) implements Sender {}

  /**
   * Sends every local peer the signed acks that prove that all bundles up to {@code quacked} are
   * quacked ([QUACK-3]).
   */
  record ShareQuack(long quacked, Map<ReplicaId, SignedAck> proofs) implements Sender {
    public ShareQuack {
      proofs = Map.copyOf(proofs);
    }
  }

  /**
   * Reports, for diagnostics, that a bundle is due to be resent because a quorum of destination
   * replicas reports it missing ([LOSS-2]).
   */
  record RoundOpened(long sequence, int round) implements Sender {}

  // --- destination side ---

  /**
   * Verifies a bundle's hash chain and certificate off the event loop ([RECV-1]). The runtime
   * responds with {@link Input.BundleVerified} or {@link Input.BundleRefused}.
   */
  record VerifyBundle(ReplicaId from, OfferedBundle bundle) implements Receiver {}

  /**
   * Writes a bundle to disk. The runtime responds with {@link Input.BundlesJournaled} once it is
   * durable ([RECV-3]).
   */
  record JournalBundle(CertifiedBundle bundle) implements Receiver {}

  /** Sends a bundle to every local peer ([RECV-2]). */
  record BroadcastBundle(CertifiedBundle bundle) implements Receiver {}

  /**
   * Signs an ack and sends it to a source replica ([ACK-1], [ACK-2]).
   *
   * @param crossing the bundle whose transmission delay the source may measure ([LOSS-1]): the last
   *     one received directly from the source or, in an ack to a collector, one that arrived
   *     through its first pair
   */
  record SendAck(ReplicaId receiver, long cumulative, PhiList phi, LastCrossing crossing)
      implements Receiver {}

  /** Requests the bundles {@code from .. from+count-1} from a replica ([GC-2]). */
  record FetchBundles(ReplicaId peer, long from, int count) implements Receiver {}

  /**
   * Sends a destination replica those of the bundles {@code from .. from+count-1} that are on disk
   * ([GC-2]).
   */
  record ServeBundles(ReplicaId peer, long from, int count) implements Sender, Receiver {}

  /** Re-signs a stored bundle in the given epoch, for the destination replica that requested it. */
  record AttestAgain(ReplicaId peer, Epoch epoch, long sequence) implements Sender {}

  /**
   * Reports that all bundles up to {@code sequence} are held without a gap, so they may be
   * submitted to the Inbox ([DLV-1]).
   */
  record HeldAdvanced(long sequence) implements Receiver {}

  /**
   * Reports that all bundles up to {@code sequence} are executed in a finalized block. The runtime
   * deletes them, except for a configured number of the newest ones ([GC-1]).
   */
  record InboundExecuted(long sequence) implements Receiver {}

  /** Reports that a peer's message was rejected and counts against that peer ([RECV-1]). */
  record PeerFaulted(ReplicaId peer, PeerFault fault) implements Receiver {}
}
