package dev.mallard.node.store.index.rows;

import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A message's place in the order of listing and pruning. A message that was indexed live has only
 * an arrival number. A backfilled message follows the live message with its {@code arrival}, and
 * the other fields order it among the messages that do so too.
 *
 * @param index the index of a backfilled message; 0 for a live one
 */
public record Position(long arrival, long millis, long source, long destination, long index)
    implements Comparable<Position> {
  /** Above every message, because numbers compare as unsigned. */
  public static final Position END = live(-1);

  private static final int BACKFILLED_BYTES = 5 * Long.BYTES;

  public static Position live(long arrival) {
    return new Position(arrival, 0, 0, 0, 0);
  }

  public static Position backfilled(long arrival, long millis, StreamId stream, long index) {
    return new Position(
        arrival, millis, stream.source().value(), stream.destination().value(), index);
  }

  public boolean isLive() {
    return index == 0;
  }

  /** Returns the position of a later message of the same run. */
  public Position plus(long messages) {
    return isLive()
        ? live(arrival + messages)
        : new Position(arrival, millis, source, destination, index + messages);
  }

  public boolean isBefore(Position other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(Position other) {
    return arrival == other.arrival
        ? Arrays.compareUnsigned(toBytes(), other.toBytes())
        : Long.compareUnsigned(arrival, other.arrival);
  }

  /** Returns bytes that sort as the positions do. */
  public byte[] toBytes() {
    ByteBuffer out = ByteBuffer.allocate(isLive() ? Long.BYTES : BACKFILLED_BYTES).putLong(arrival);
    if (!isLive()) {
      out.putLong(millis).putLong(source).putLong(destination).putLong(index);
    }
    return out.array();
  }

  /** Returns the text for a page's cursor. That of a live message is as in earlier releases. */
  public String token() {
    return isLive() ? Long.toUnsignedString(arrival) : HexFormat.of().formatHex(toBytes());
  }

  /** Parses a {@link #token}, or throws {@code IllegalArgumentException}. */
  public static Position parse(String token) {
    if (token.length() != 2 * BACKFILLED_BYTES) {
      return live(Long.parseUnsignedLong(token));
    }
    ByteBuffer in = ByteBuffer.wrap(HexFormat.of().parseHex(token));
    return new Position(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }
}
