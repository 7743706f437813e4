package dev.mallard.picsou.internal.journal;

import dev.mallard.chain.OutboxCursor;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.Map;

/** A single change to the journal. Related changes are committed together in one atomic batch. */
public sealed interface StoreWrite {
  /** Returns the stream that the change applies to. */
  StreamId stream();

  /**
   * Stores the position up to which the Outbox has been read.
   *
   * @param lastSequence the number of the last bundle built up to the cursor
   */
  record Cursor(StreamId stream, OutboxCursor cursor, long lastSequence) implements StoreWrite {}

  /**
   * Stores an outbound bundle that was built and is about to be attested, without a certificate.
   */
  record Outbound(BundleHeader header, EncodedEntries body) implements StoreWrite {
    @Override
    public StreamId stream() {
      return header.stream();
    }
  }

  /** Stores the certificate of an outbound bundle. */
  record OutboundCertified(Certificate certificate) implements StoreWrite {
    @Override
    public StreamId stream() {
      return certificate.attestation().stream();
    }
  }

  /**
   * Records an attestation that this replica is about to sign, so that it never signs a conflicting
   * one. The record must be durable before the signature leaves the node ([CERT-1]).
   */
  record HighWater(Attestation attestation) implements StoreWrite {
    @Override
    public StreamId stream() {
      return attestation.stream();
    }
  }

  /**
   * Stores the quack frontier and the acks that prove it ([QUACK-2]). It also prunes old outbound
   * bundles, keeping a fixed number of the most recently quacked ones ([GC-1]).
   */
  record QuackFrontier(StreamId stream, long quacked, Map<ReplicaId, SignedAck> acks)
      implements StoreWrite {
    public QuackFrontier {
      acks = Map.copyOf(acks);
    }
  }

  /** Stores a verified bundle from the remote chain ([RECV-2]). */
  record Inbound(CertifiedBundle bundle) implements StoreWrite {
    @Override
    public StreamId stream() {
      return bundle.header().stream();
    }
  }

  /**
   * Stores the last bundle that the local Inbox has executed in a finalized block ([GC-3]).
   *
   * @param count the number of entries up to and including that bundle
   */
  record InboundExecuted(StreamId stream, long sequence, long count) implements StoreWrite {}

  /** Prunes the inbound bundles up to and including {@code sequence} ([GC-1]). */
  record InboundDropped(StreamId stream, long sequence) implements StoreWrite {}

  /**
   * Applies a rewind of the local Inbox: deletes all inbound bundles, and stores the Inbox's state
   * as the execution progress ([EPOCH-9]).
   *
   * @param count the number of entries up to and including bundle {@code sequence}
   */
  record InboundRewound(StreamId stream, long sequence, long count) implements StoreWrite {}

  /**
   * Lowers the quack frontier to {@code quacked} because the destination no longer holds bundles
   * that it had quacked, for example after a rewind of its Inbox ([EPOCH-9]).
   *
   * @param isReadAgain whether the store lacks some of the bundles after {@code quacked}, or the
   *     validator set that certified them, so that the Outbox must be read again from its start
   */
  record OutboundRewound(StreamId stream, long quacked, boolean isReadAgain)
      implements StoreWrite {}

  /**
   * Stores a validator set with the first bundle that it certifies, keyed by stream and epoch
   * ([EPOCH-1]).
   */
  record Stakes(StreamId stream, EpochStart start) implements StoreWrite {}

  /** Deletes the validator sets of all epochs before the given one. */
  record StakesDropped(StreamId stream, Epoch before) implements StoreWrite {}

  /**
   * Stores proof that a replica equivocated: two different, validly signed attestations for the
   * same position in the stream ([CERT-3]). Only the newest proof for each replica is kept, so
   * there is at most one proof for each validator of a stream.
   *
   * @param isSettled whether the node has finished reporting the evidence to the chain for slashing
   *     ([EPOCH-7])
   */
  record Evidence(
      StreamId stream,
      ReplicaId replica,
      SignedAttestation one,
      SignedAttestation other,
      boolean isSettled)
      implements StoreWrite {
    /** Creates newly found evidence, which has yet to be reported to the chain for slashing. */
    public Evidence(
        StreamId stream, ReplicaId replica, SignedAttestation one, SignedAttestation other) {
      this(stream, replica, one, other, false);
    }

    /**
     * Returns a copy that is marked as needing no further report to the chain. The evidence itself
     * stays in the store.
     */
    public Evidence settled() {
      return new Evidence(stream, replica, one, other, true);
    }
  }
}
