package dev.mallard.net.connection;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Bounds the memory of partly received frames across all connections. When the limit is exceeded,
 * it closes the connection that has held partial frames for the longest time without a break,
 * because correct peers finish their frames quickly. Thread-safe.
 */
public final class PartialFrameBudget {
  private final long bytesMax;
  private final Map<PeerConnection, Integer> sizes = new LinkedHashMap<>();
  private long bytes;

  public PartialFrameBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Records the size of a connection's partial frame, or 0 if it has none, and enforces the limit.
   */
  synchronized void onSize(PeerConnection connection, int sizeBytes) {
    Integer before = sizeBytes == 0 ? sizes.remove(connection) : sizes.put(connection, sizeBytes);
    bytes += sizeBytes - (before == null ? 0 : before);
    if (bytes > bytesMax) {
      PeerConnection oldest = sizes.keySet().iterator().next();
      oldest.closeSoon(
          "the peer had the oldest incomplete frame when the receive buffers were full");
      onSize(oldest, 0);
    }
  }
}
