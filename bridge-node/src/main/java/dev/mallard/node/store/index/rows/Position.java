package dev.mallard.node.store.index.rows;

import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A message's place in the order of search results and of pruning. A live message, which was
 * indexed as it arrived, has only an arrival number: its position in indexing order. A backfilled
 * message is placed after the live message whose number is {@code arrival}. The other fields order
 * the backfilled messages that share this number.
 *
 * @param index the index of a backfilled message; 0 for a live one
 */
public record Position(long arrival, long millis, long source, long destination, long index)
    implements Comparable<Position> {
  /**
   * A position after every message. Its arrival number of -1 is the highest, because the numbers
   * compare as unsigned.
   */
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

  /**
   * Returns the position that is the given number of messages later, among messages that are stored
   * in the same record.
   */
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

  /**
   * Returns this position as text, for the pagination token of a search. For a message that is not
   * backfilled, the text is the same as in earlier releases.
   */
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
