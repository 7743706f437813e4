package dev.mallard.c3b;

import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.base.PeerFault;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.OfferedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import java.util.Map;

/**
 * What a replica wants done. Effects are carried out in order. What must wait for the disk is not
 * emitted before the input that reports durability ({@link Input.BundlesJournaled}), so a runtime
 * cannot get the order wrong.
 */
public sealed interface Effect {
  /** What the source side of a stream wants done. */
  sealed interface Sender extends Effect {}

  /** What the destination side of a stream wants done. */
  sealed interface Receiver extends Effect {}

  // --- source side ---

  /**
   * Send a bundle to a replica of the destination ([SEND-1]).
   *
   * @param round 0 for the scheduled crossing, i for the i-th resend round ([SCHED-3])
   * @param quacked to ride along ([SEND-3])
   */
  record SendBundle(ReplicaId receiver, CertifiedBundle bundle, int round, long top, long quacked)
      implements Sender {}

  /**
   * Tell a replica of the destination how far this one is; it answers with an acknowledgement
   * ([SEND-3]).
   */
  record SendAnnounce(ReplicaId receiver, long top, long quacked) implements Sender {}

  /**
   * Everything up to {@code quacked} is cumulatively quacked: make the frontier durable and drop
   * outbound state ([GC-1]).
   *
   * @param proofs the newest signed acks of the replicas behind it: the quack certificate
   *     ([QUACK-2])
   */
  record QuackAdvanced(long quacked, Map<ReplicaId, SignedAck> proofs) implements Sender {
    public QuackAdvanced {
      proofs = Map.copyOf(proofs);
    }
  }

  /**
   * A single bundle, perhaps beyond the cumulative frontier, has a quack ([QUACK-1]); for status
   * and metrics.
   */
  record BundleQuacked(long sequence) implements Sender {}

  /** Send the signed acks behind the frontier to every local peer ([QUACK-3]). */
  record ShareQuack(long quacked, Map<ReplicaId, SignedAck> proofs) implements Sender {
    public ShareQuack {
      proofs = Map.copyOf(proofs);
    }
  }

  /** A complaint quorum opened a resend round ([LOSS-2]); for metrics. */
  record RoundOpened(long sequence, int round) implements Sender {}

  // --- destination side ---

  /**
   * Check hash chain and certificate off the loop, then answer BundleVerified or BundleRefused
   * ([RECV-1]).
   */
  record VerifyBundle(ReplicaId from, OfferedBundle bundle) implements Receiver {}

  /** Make durable, then answer BundlesJournaled ([RECV-3]). */
  record JournalBundle(CertifiedBundle bundle) implements Receiver {}

  /** Send to every local peer ([RECV-2]). */
  record BroadcastBundle(CertifiedBundle bundle) implements Receiver {}

  /**
   * Sign and send an acknowledgement to a replica of the source ([ACK-1], [ACK-2]).
   *
   * @param crossing the last bundle that came straight from the source ([LOSS-1])
   */
  record SendAck(ReplicaId receiver, long cumulative, PhiList phi, LastCrossing crossing)
      implements Receiver {}

  /** Ask a replica for bundles {@code from .. from+count-1} ([GC-2]). */
  record FetchBundles(ReplicaId peer, long from, int count) implements Receiver {}

  /**
   * Send a replica of the destination those of {@code from .. from+count-1} that are on disk
   * ([GC-2]).
   */
  record ServeBundles(ReplicaId peer, long from, int count) implements Sender, Receiver {}

  /** Sign a bundle that is on disk once more, in this epoch, for a replica of the destination. */
  record AttestAgain(ReplicaId peer, Epoch epoch, long sequence) implements Sender {}

  /** Bundles up to here are held without a gap: delivery may submit them ([DLV-1]). */
  record HeldAdvanced(long sequence) implements Receiver {}

  /**
   * Inbound state up to here is executed at a finalized block: drop it once retention has passed
   * ([GC-1]).
   */
  record InboundExecuted(long sequence) implements Receiver {}

  /** Something a peer sent was turned down ([RECV-1]). */
  record PeerFaulted(ReplicaId peer, PeerFault fault) implements Receiver {}
}
