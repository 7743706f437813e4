package dev.mallard.cli.client;

import dev.mallard.chain.Printable;
import dev.mallard.node.api.json.StatusJson;
import dev.mallard.node.api.json.StreamJson;
import dev.mallard.text.Percent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The key figures of a node's status, as used by test networks and scripts.
 *
 * @param startedMillis the node's start time, which identifies a run; counters reset when it
 *     changes
 * @param stake the node's stake in its chain's current epoch, in decimal; "0" if it is not a
 *     validator or is still starting
 * @param complaints the failed health checks, each as "component: detail"
 * @param notices the informational health checks about governance, prices and fees, each as
 *     "component: detail"
 */
public record NodeFigures(
    long startedMillis,
    boolean ready,
    String stake,
    String totalStake,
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

  /** Returns the node's percentage of its chain's stake, if it reported valid amounts. */
  public Optional<String> stakeShare() {
    return (stake + "/" + totalStake).matches("[0-9]{1,78}/[0-9]{1,78}")
        ? Optional.of(Percent.of(new BigInteger(stake), new BigInteger(totalStake)))
        : Optional.empty();
  }

  /**
   * The progress of a stream for which this node is a source replica. {@code built}, {@code
   * certified} and {@code quacked} are the sequence numbers up to which bundles have reached those
   * stages. {@code crossings} counts this node's first transmissions of bundles to the destination,
   * and {@code resends} its retransmissions.
   */
  public record Source(
      String stream, long built, long certified, long quacked, long crossings, long resends) {}

  /**
   * The progress of a stream for which this node is a destination replica: the sequence numbers up
   * to which the node has all bundles, and up to which its chain has executed them.
   */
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
        status.node().totalStake(),
        status.chain().latest().map(StatusJson.Head::number).orElse(0L),
        status.chain().finalized().map(StatusJson.Head::number).orElse(0L),
        sources,
        destinations,
        status.health().stream()
            .filter(check -> !check.ok())
            .map(item -> item.component() + ": " + item.detail())
            .toList(),
        status.health().stream()
            .filter(Diagnosis::isShownAsWarning)
            .map(row -> row.title() + ": " + Printable.of(row.detail()))
            .toList());
  }

  /**
   * Returns the progress of an outgoing stream, or empty if this node is not at the stream's
   * source.
   */
  public Optional<Source> source(String stream) {
    return sources.stream().filter(source -> source.stream().equals(stream)).findFirst();
  }

  /**
   * Returns the progress of an incoming stream, or empty if this node is not at the stream's
   * destination.
   */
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
