package dev.mallard.store.journal;

import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.EncodedEntries;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The source side of a stream as the disk remembers it; its size follows what is unquacked
 * ([CATCH-1]).
 *
 * @param cursor empty when nothing was ever read
 * @param outbound unquacked own bundles in order, with their certificates where those were formed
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

  /** One own bundle. */
  public record Outbound(
      BundleHeader header, EncodedEntries body, Optional<Certificate> certificate) {}
}
