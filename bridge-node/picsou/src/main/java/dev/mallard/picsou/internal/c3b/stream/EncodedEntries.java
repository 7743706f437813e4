package dev.mallard.picsou.internal.c3b.stream;

import org.apache.tuweni.bytes.Bytes;

/**
 * A bundle's entries in their wire encoding, an RLP list (see {@code EntriesCodec}). Entries stay
 * encoded so that the bytes read from the network are exactly those that reach the disk and the
 * local peers.
 */
public record EncodedEntries(Bytes encoded) {
  /**
   * Returns the encoded size in bytes, as counted against the limits on bytes in flight ([SEND-2]).
   */
  public int sizeBytes() {
    return encoded.size();
  }

  /** Returns only the size, because payloads may be confidential and must not reach a log. */
  @Override
  public String toString() {
    return "EncodedEntries[" + sizeBytes() + " bytes]";
  }
}
