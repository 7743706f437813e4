package dev.mallard.store.journal;

import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.EncodedEntries;
import dev.mallard.certify.SignedAttestation;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.Map;

/** One change of what is kept. Changes that belong together are committed in one batch. */
public sealed interface StoreWrite {
  /** The stream it is about. */
  StreamId stream();

  /**
   * How far the Outbox was read.
   *
   * @param lastSequence number of the last bundle built up to the cursor
   */
  record Cursor(StreamId stream, OutboxCursor cursor, long lastSequence) implements StoreWrite {}

  /** An own bundle, built and about to be attested; without its certificate. */
  record Outbound(BundleHeader header, EncodedEntries body) implements StoreWrite {
    @Override
    public StreamId stream() {
      return header.stream();
    }
  }

  /** The certificate of an own bundle. */
  record OutboundCertified(Certificate certificate) implements StoreWrite {
    @Override
    public StreamId stream() {
      return certificate.attestation().stream();
    }
  }

  /**
   * The highest attestation this replica ever signs, durable before its signature leaves
   * ([CERT-1]).
   */
  record HighWater(Attestation attestation) implements StoreWrite {
    @Override
    public StreamId stream() {
      return attestation.stream();
    }
  }

  /**
   * The cumulative quack frontier and the acks behind it ([QUACK-2]); drops outbound bundles up to
   * it ([GC-1]).
   */
  record QuackFrontier(StreamId stream, long quacked, Map<ReplicaId, SignedAck> acks)
      implements StoreWrite {
    public QuackFrontier {
      acks = Map.copyOf(acks);
    }
  }

  /** A verified bundle from the other RSM ([RECV-2]). */
  record Inbound(CertifiedBundle bundle) implements StoreWrite {
    @Override
    public StreamId stream() {
      return bundle.header().stream();
    }
  }

  /**
   * What the local Inbox has executed at a finalized block ([GC-3]).
   *
   * @param count entries executed up to that bundle
   */
  record InboundExecuted(StreamId stream, long sequence, long count) implements StoreWrite {}

  /** Drops inbound bundles up to a number ([GC-1]). */
  record InboundDropped(StreamId stream, long sequence) implements StoreWrite {}

  /**
   * The Inbox was rewound: drops all inbound bundles, and takes its state as executed ([EPOCH-9]).
   *
   * @param count entries executed up to that bundle
   */
  record InboundRewound(StreamId stream, long sequence, long count) implements StoreWrite {}

  /**
   * The destination lacks what was quacked: lowers the frontier ([EPOCH-9]).
   *
   * @param isReadAgain whether later bundles are missing, so that the Outbox is read from its start
   */
  record OutboundRewound(StreamId stream, long quacked, boolean isReadAgain)
      implements StoreWrite {}

  /** From a bundle on others certify the stream ([EPOCH-1]); kept by stream and epoch. */
  record Stakes(StreamId stream, EpochStart start) implements StoreWrite {}

  /** Drops the stake tables before an epoch. */
  record StakesDropped(StreamId stream, Epoch before) implements StoreWrite {}

  /**
   * Proof that a replica lied: two valid attestations for one count ([CERT-3]). The newest of each
   * replica is kept, so that the table bounds how many there are.
   *
   * @param isSettled whether the chain has nothing more to do with it ([EPOCH-7])
   */
  record Evidence(
      StreamId stream,
      ReplicaId replica,
      SignedAttestation one,
      SignedAttestation other,
      boolean isSettled)
      implements StoreWrite {
    /** What was just found. */
    public Evidence(
        StreamId stream, ReplicaId replica, SignedAttestation one, SignedAttestation other) {
      this(stream, replica, one, other, false);
    }

    /** It stays, and is not reported any more. */
    public Evidence settled() {
      return new Evidence(stream, replica, one, other, true);
    }
  }
}
