package dev.mallard.node.store.index.rows;

import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/**
 * A value by which messages are looked up. Each run of messages has a {@link RowKind#LOOKUP} row
 * for each of its distinct terms.
 */
public record Term(char field, Bytes value) {
  /** Lists all backfilled messages. */
  public static final Term BACKFILLED = new Term('b', Bytes.EMPTY);

  /** Longer values share a term, so a search must check the messages that it finds. */
  private static final int VALUE_BYTES_MAX = 32;

  public Term {
    value = value.size() > VALUE_BYTES_MAX ? value.slice(0, VALUE_BYTES_MAX) : value;
  }

  public static Term transaction(Hash32 source) {
    return new Term('t', Bytes.wrap(source.toBytes()));
  }

  /** Returns the term for a message's sender, an account of its transfer, or a ticket's prefix. */
  public static Term account(Bytes account) {
    return new Term('a', account);
  }

  public static Term recipient(Bytes account) {
    return new Term('r', account);
  }

  /** Returns the key of this term's row for the run that begins at a position. */
  public byte[] key(Position start) {
    return RowKind.LOOKUP.key(
        new byte[] {(byte) field, (byte) value.size()}, value.toArrayUnsafe(), start.toBytes());
  }
}
