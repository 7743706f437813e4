package dev.mallard.client;

import dev.mallard.api.json.StatusJson;
import dev.mallard.api.json.StreamJson;
import dev.mallard.chain.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The figures of a node's status that networks and scripts look at.
 *
 * @param startedMillis tells one run of the node from the next: counters start again with it
 * @param stake in its chain's present epoch, decimal; 0 for who is not in it, empty while the node
 *     doesn't know
 * @param notices the notices about governance, prices and fees
 */
public record NodeFigures(
    long startedMillis,
    boolean ready,
    String stake,
    long latestBlock,
    long finalizedBlock,
    List<Source> sources,
    List<Destination> destinations,
    List<String> complaints,
    List<String> notices) {

  public NodeFigures {
    sources = List.copyOf(sources);
    destinations = List.copyOf(destinations);
    complaints = List.copyOf(complaints);
    notices = List.copyOf(notices);
  }

  /** The source side of a stream at this node. */
  public record Source(
      String stream, long built, long certified, long quacked, long crossings, long resends) {}

  /** The destination side of a stream at this node. */
  public record Destination(String stream, long held, long executed) {}

  static NodeFigures of(StatusJson status) {
    List<Source> sources = new ArrayList<>();
    List<Destination> destinations = new ArrayList<>();
    for (StreamJson stream : status.streams()) {
      stream.sourceSide().ifPresent(side -> sources.add(source(stream, side)));
      stream
          .destinationSide()
          .ifPresent(
              side -> destinations.add(new Destination(stream.id(), side.held(), side.executed())));
    }
    return new NodeFigures(
        status.startedMillis(),
        status.ready(),
        status.node().stake(),
        status.chain().latest().map(StatusJson.Head::number).orElse(0L),
        status.chain().finalized().map(StatusJson.Head::number).orElse(0L),
        sources,
        destinations,
        status.health().stream()
            .filter(row -> !row.ok())
            .map(row -> row.component() + ": " + row.detail())
            .toList(),
        status.health().stream()
            .filter(Diagnosis::isShownAsWarning)
            .map(row -> row.component() + ": " + Printable.of(row.detail()))
            .toList());
  }

  /** The source side of a stream; empty if the stream starts elsewhere. */
  public Optional<Source> source(String stream) {
    return sources.stream().filter(source -> source.stream().equals(stream)).findFirst();
  }

  /** The destination side of a stream; empty if the stream ends elsewhere. */
  public Optional<Destination> destination(String stream) {
    return destinations.stream().filter(d -> d.stream().equals(stream)).findFirst();
  }

  private static Source source(StreamJson stream, StreamJson.Source side) {
    return new Source(
        stream.id(),
        side.built(),
        side.certified(),
        side.quacked(),
        side.crossings(),
        side.resends());
  }
}
