package dev.mallard.replica.source;

import dev.mallard.chain.OutboxRead;
import dev.mallard.replica.port.SharedBytes;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes that an outgoing stream keeps in memory until they are quacked, against the
 * stream's own window ([SEND-2]) and the memory shared by all streams ([G-4]). Thread-safe.
 */
final class SendWindow {
  private final long bytesMax;
  private final SharedBytes.Account shared;
  private final AtomicLong unquacked = new AtomicLong();

  SendWindow(long bytesMax, SharedBytes.Account shared) {
    this.bytesMax = bytesMax;
    this.shared = shared;
  }

  /**
   * Returns whether there is capacity for another Outbox read. That read may overshoot the limits.
   */
  boolean isOpen() {
    return unquacked.get() < bytesMax && shared.hasCapacity(1);
  }

  /** Adds the bytes of built bundles; a negative value releases the bytes of quacked bundles. */
  void add(long bytes) {
    unquacked.addAndGet(bytes);
    shared.add(bytes);
  }

  /** Charges the shared memory for a read that is queued for the stream's event loop. */
  void onRead(OutboxRead.Progress read) {
    shared.add(payloadBytes(read));
  }

  void onBuilt(OutboxRead.Progress read) {
    shared.add(-payloadBytes(read));
  }

  private static long payloadBytes(OutboxRead.Progress read) {
    return read.blocks().stream()
        .flatMap(block -> block.entries().stream())
        .mapToLong(entry -> entry.payload().size())
        .sum();
  }
}
