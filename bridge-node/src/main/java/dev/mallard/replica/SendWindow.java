package dev.mallard.replica;

import dev.mallard.chain.OutboxRead;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes that an outgoing stream keeps in memory until the other side holds them, against its
 * own window ([SEND-2]) and the memory of all streams ([G-4]). Any thread.
 */
final class SendWindow {
  private final long bytesMax;
  private final SharedBytes.Account shared;
  private final AtomicLong unquacked = new AtomicLong();

  SendWindow(long bytesMax, SharedBytes.Account shared) {
    this.bytesMax = bytesMax;
    this.shared = shared;
  }

  /** Whether the chain may be read once more; a read may overshoot. */
  boolean isOpen() {
    return unquacked.get() < bytesMax && shared.hasRoom(1);
  }

  /** Bundles were built; negative if they were quacked. */
  void add(long bytes) {
    unquacked.addAndGet(bytes);
    shared.add(bytes);
  }

  /** A read waits for the stream's loop. */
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
