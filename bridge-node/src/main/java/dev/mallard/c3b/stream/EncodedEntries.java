package dev.mallard.c3b.stream;

import org.apache.tuweni.bytes.Bytes;

/**
 * A bundle's entries in their wire form (an RLP list, see EntriesCodec), so that the bytes that
 * were read from a frame are those that reach the disk, the local peers and the chain.
 */
public record EncodedEntries(Bytes encoded) {
  /** Size in bytes, what the byte windows count ([SEND-2]). */
  public int sizeBytes() {
    return encoded.size();
  }

  /** Without the payloads, which may be confidential and must not reach a log. */
  @Override
  public String toString() {
    return "EncodedEntries[" + sizeBytes() + " bytes]";
  }
}
