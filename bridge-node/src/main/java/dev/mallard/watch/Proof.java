package dev.mallard.watch;

import static dev.mallard.family.chain.ChainNames.chainLabel;

import dev.mallard.bridge.audit.SourceCheck;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.util.List;

/**
 * The proof that an Inbox has accepted entries that the source did not send.
 *
 * @param block the destination's newest block when the proof was complete
 * @param findings one for each endpoint of the destination that shows such entries
 */
record Proof(Instant provenAt, long block, List<Finding> findings) {
  /** A position that an endpoint of the destination has shown, and the responses that refute it. */
  record Finding(String endpoint, Sighting sighting, List<Response> source) {}

  /** One source endpoint's result for a position. */
  record Response(String endpoint, SourceCheck.Result result) {}

  String describe(StreamId stream) {
    Finding first = findings.getFirst();
    SourceCheck.Result source = first.source().getFirst().result();
    return (chainLabel(stream.destination())
            + " has accepted entries up to "
            + first.sighting().accepted().count())
        + (", but at its finalized block " + source.block() + ", " + chainLabel(stream.source()))
        + (source.outcome() == SourceCheck.Outcome.ABSENT
            ? " had sent only " + source.sent().count()
            : " had sent different ones");
  }
}
