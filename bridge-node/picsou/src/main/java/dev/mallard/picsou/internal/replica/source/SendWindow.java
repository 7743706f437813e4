package dev.mallard.picsou.internal.replica.source;

import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.replica.port.SharedBytes;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the memory that an outgoing stream's unquacked bundles use, and checks it against two
 * limits: the stream's own ([SEND-2]) and the budget shared by all streams ([G-4]). Thread-safe.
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
   * Returns whether the stream is below its memory limits and so may read the Outbox again. The
   * size of that read is unknown in advance, so the read may take the stream beyond the limits.
   */
  boolean isOpen() {
    return unquacked.get() < bytesMax && shared.hasCapacity(1);
  }

  /**
   * Counts the bytes of newly built bundles against the memory limits; a negative value releases
   * the bytes of quacked bundles.
   */
  void add(long bytes) {
    unquacked.addAndGet(bytes);
    shared.add(bytes);
  }

  /**
   * Counts an Outbox read's payloads against the memory budget shared by all streams, while the
   * read waits to be built into bundles.
   */
  void onRead(OutboxRead.Progress read) {
    shared.add(payloadBytes(read));
  }

  void onBuilt(OutboxRead.Progress read) {
    shared.add(-payloadBytes(read));
  }

  void close() {
    shared.close();
  }

  private static long payloadBytes(OutboxRead.Progress read) {
    return read.blocks().stream()
        .flatMap(block -> block.entries().stream())
        .mapToLong(entry -> entry.payload().size())
        .sum();
  }
}
