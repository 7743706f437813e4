package dev.mallard.picsou.internal.journal;

import dev.mallard.chain.OutboxCursor;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of an outgoing stream, as recovered from disk. Its size depends on the number of
 * unquacked bundles, not on the length of the stream ([CATCH-1]).
 *
 * @param cursor the position up to which the Outbox was read; empty if it was never read
 * @param outbound the unquacked outbound bundles, in order
 */
public record RecoveredSource(
    Optional<OutboxCursor> cursor,
    long lastSequence,
    Optional<Attestation> highWater,
    long quacked,
    Map<ReplicaId, SignedAck> acks,
    List<Outbound> outbound) {
  public RecoveredSource {
    acks = Map.copyOf(acks);
    outbound = List.copyOf(outbound);
  }

  /** An outbound bundle, with its certificate if one was formed. */
  public record Outbound(
      BundleHeader header, EncodedEntries body, Optional<Certificate> certificate) {}
}
