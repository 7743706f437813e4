package dev.mallard.node.store.index.rows;

import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/**
 * A value by which messages are looked up, such as an account or a transaction hash. Each stored
 * record of messages ({@code MessageRun}) has a {@link RowKind#LOOKUP} row for each of its distinct
 * terms.
 */
public record Term(char field, Bytes value) {
  /** Lists all backfilled messages. */
  public static final Term BACKFILLED = new Term('b', Bytes.EMPTY);

  /**
   * Values are truncated to this length. Different values can therefore share a term, so a search
   * must check the messages that it finds.
   */
  private static final int VALUE_BYTES_MAX = 32;

  public Term {
    value = value.size() > VALUE_BYTES_MAX ? value.slice(0, VALUE_BYTES_MAX) : value;
  }

  public static Term transaction(Hash32 source) {
    return new Term('t', Bytes.wrap(source.toBytes()));
  }

  /**
   * Returns the term for a message's sender, or for an account of its token transfer. For the
   * sender of a transfer from Algorand, the account is only the first 12 bytes of the address.
   */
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
