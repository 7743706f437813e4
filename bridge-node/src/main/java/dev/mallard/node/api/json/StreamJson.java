package dev.mallard.node.api.json;

import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A stream, as the OpenAPI schema {@code Stream} defines it. Exactly one of {@code sourceSide} and
 * {@code destinationSide} is present.
 */
public record StreamJson(
    String id,
    long source,
    long destination,
    String side,
    Optional<Long> oldestSeconds,
    Optional<Long> quietSeconds,
    long frontier,
    long lagBundles,
    long inFlight,
    String waitsOn,
    String halted,
    Optional<String> haltCode,
    Optional<Source> sourceSide,
    Optional<Destination> destinationSide) {
  /** The {@code haltCode} of a suspected reorg of finalized blocks. */
  public static final String REORG = "reorg";

  /** The progress of an outgoing stream, as a node of the source chain sees it. */
  public record Source(
      long readBlock,
      long entries,
      long built,
      long certified,
      long quacked,
      boolean intakeOpen,
      long crossings,
      long resends) {}

  /** The progress of an incoming stream, as a node of the destination chain sees it. */
  public record Destination(
      long announced,
      long held,
      long executed,
      long executedFinal,
      long executedEntries,
      long crossed,
      long submitted,
      long submittedFailed) {}

  /** Returns all streams of a node, with the outgoing streams first. */
  public static List<StreamJson> all(NodeStatus status, List<NodeView.StreamWait> waits) {
    return Stream.concat(
            status.sources().stream().map(s -> of(s, waitOf(s.stream(), waits))),
            status.destinations().stream().map(d -> of(d, waitOf(d.stream(), waits))))
        .toList();
  }

  private record Wait(Optional<Long> oldestSeconds, Optional<Long> quietSeconds) {}

  private static Optional<String> haltCode(String halted, boolean isReorg) {
    return halted.isEmpty() ? Optional.empty() : Optional.of(isReorg ? REORG : "error");
  }

  private static Wait waitOf(StreamId stream, List<NodeView.StreamWait> waits) {
    var wait = waits.stream().filter(any -> any.stream().equals(stream)).findAny();
    var quiet = wait.map(NodeView.StreamWait::quietMillis).filter(OptionalLong::isPresent);
    return new Wait(wait.map(w -> w.oldestMillis() / 1_000), quiet.map(q -> q.getAsLong() / 1_000));
  }

  private static StreamJson of(SourceStatus s, Wait wait) {
    return new StreamJson(
        s.stream().toString(),
        s.stream().source().value(),
        s.stream().destination().value(),
        "source",
        wait.oldestSeconds(),
        wait.quietSeconds(),
        s.quacked(),
        s.built() - s.quacked(),
        s.inFlight(),
        s.waitsOn(),
        s.halted(),
        haltCode(s.halted(), s.isReorg()),
        Optional.of(
            new Source(
                s.readBlock(),
                s.count(),
                s.built(),
                s.certified(),
                s.quacked(),
                s.intakeOpen(),
                s.crossings(),
                s.resends())),
        Optional.empty());
  }

  private static StreamJson of(DestinationStatus d, Wait wait) {
    return new StreamJson(
        d.stream().toString(),
        d.stream().source().value(),
        d.stream().destination().value(),
        "destination",
        wait.oldestSeconds(),
        wait.quietSeconds(),
        d.executed(),
        Math.max(0, Math.max(d.announced(), d.held()) - d.executed()),
        Math.max(0, d.held() - d.executed()),
        d.waitsOn(),
        d.halted(),
        haltCode(d.halted(), /* isReorg= */ false),
        Optional.empty(),
        Optional.of(
            new Destination(
                d.announced(),
                d.held(),
                d.executed(),
                d.executedFinal(),
                d.executedCount(),
                d.crossed(),
                d.submitted(),
                d.submittedFailed())));
  }
}
