package dev.mallard.chain.algorand.internal.transactions;

import org.apache.tuweni.bytes.Bytes;

/** Names a box. The application id 0 stands for the called application. */
public record BoxReference(long applicationId, Bytes name) {
  /** Names no box, but adds to the bytes that the group may read and write. */
  public static final BoxReference EXTRA_IO = new BoxReference(0, Bytes.EMPTY);
}
