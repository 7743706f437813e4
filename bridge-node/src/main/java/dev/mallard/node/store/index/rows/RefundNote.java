package dev.mallard.node.store.index.rows;

import dev.mallard.chain.EntryFact.Refund;
import org.apache.tuweni.bytes.Bytes;

/**
 * The stored state of a message's refund, from finalized blocks of its source chain.
 *
 * @param unhandledEntry on the destination, the index of the reverse stream's entry whose response
 *     the sending contract has failed to handle, or 0
 */
public record RefundNote(Refund refund, long unhandledEntry) {
  public static final RefundNote NONE = new RefundNote(Refund.NONE, 0);

  /**
   * Decodes the stored form. An unknown refund state, which a later release may have written,
   * counts as no refund.
   */
  public static RefundNote decode(Bytes note) {
    return new RefundNote(Refund.ofCode(note.get(0)).orElse(Refund.NONE), note.getLong(1));
  }

  /** Returns the stored form. */
  public Bytes encode() {
    return Bytes.concatenate(Bytes.of(refund.code()), Bytes.ofUnsignedLong(unhandledEntry));
  }
}
