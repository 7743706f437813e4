package dev.mallard.stake;

/**
 * Identifies one direction of traffic between two RSMs. Each stream numbers its entries and bundles
 * independently (docs/internals/ARCHITECTURE.md).
 *
 * @param source the RSM whose Outbox accepts the entries
 * @param destination the RSM whose Inbox executes them
 */
public record StreamId(RsmId source, RsmId destination) implements Comparable<StreamId> {

  private static final char SEPARATOR = '-';

  public StreamId {
    if (source.equals(destination)) {
      throw new IllegalArgumentException(
          "a stream joins two distinct RSMs, got " + source + " twice");
    }
  }

  /**
   * Parses text such as {@code "31337-31338"}, the form used in URLs, logs and folder names.
   *
   * @throws IllegalArgumentException if {@code text} has any other form
   */
  public static StreamId parse(String text) {
    int at = text.indexOf(SEPARATOR);
    if (at < 0) {
      throw new IllegalArgumentException(
          "a stream id must have the form SOURCE-DESTINATION, for example 31337-31338");
    }
    return new StreamId(RsmId.parse(text.substring(0, at)), RsmId.parse(text.substring(at + 1)));
  }

  /**
   * Returns the stream in the opposite direction, which carries the receipts for this stream's
   * messages.
   */
  public StreamId reverse() {
    return new StreamId(destination, source);
  }

  @Override
  public int compareTo(StreamId other) {
    int bySource = source.compareTo(other.source);
    return bySource != 0 ? bySource : destination.compareTo(other.destination);
  }

  /** Returns {@code "SOURCE-DESTINATION"}, the form that {@link #parse} accepts. */
  @Override
  public String toString() {
    return source.toString() + SEPARATOR + destination;
  }
}
