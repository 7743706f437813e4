package dev.mallard.picsou;

import java.nio.ByteBuffer;

/**
 * Takes the other cluster's entries, in the order of their indexes, on one thread. A method may
 * block, which holds back the later entries. If one throws, the replica halts.
 */
@FunctionalInterface
public interface Receiver {
  /**
   * Takes an entry.
   *
   * @param payload a read-only view of the library's memory, which is valid only during this call.
   *     Copy the bytes that you keep
   */
  void onEntry(long index, ByteBuffer payload) throws Exception;

  /**
   * Takes a change of the other cluster's members, which has an {@linkplain Cluster#index index}
   * like any entry. A receiver that ignores it sees a gap. This replica already uses the new
   * members.
   */
  default void onMembers(Cluster members) throws Exception {}

  /** Learns that the replica has halted, and that no further entry follows. */
  default void onHalt(HaltedException reason) {}
}
