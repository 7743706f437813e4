package dev.mallard.testnet.bench.cluster;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.tuweni.bytes.Bytes;

/**
 * Tracks the batches that one destination replica has received, and verifies every byte.
 * Thread-safe.
 */
public final class Sink {
  private final Batches batches;
  private final Set<Long> outOfOrder = new HashSet<>();
  private final ByteBuffer scratch;
  private long last;

  public Sink(Batches batches) {
    this.batches = batches;
    this.scratch = ByteBuffer.wrap(batches.batch(1).toArray());
  }

  /**
   * Records a batch. Batches may arrive in any order, and duplicates are ignored.
   *
   * @throws IllegalStateException if the bytes differ from those that the source generated
   */
  public void accept(long number, Bytes batch) {
    accept(number, () -> batches.matches(number, batch, scratch));
  }

  /** Like {@link #accept(long, Bytes)}, for a buffer's remaining bytes. */
  public void accept(long number, ByteBuffer batch) {
    accept(number, () -> batches.matches(number, batch, scratch));
  }

  /** Like {@link #accept(long, Bytes)}, with the caller's own check. */
  public synchronized void accept(long number, BooleanSupplier isIntact) {
    if (number > last && !outOfOrder.contains(number)) {
      if (!isIntact.getAsBoolean()) {
        throw new IllegalStateException("batch " + number + " arrived corrupted");
      }
      outOfOrder.add(number);
      while (outOfOrder.remove(last + 1)) {
        last++;
      }
    }
  }

  /**
   * Returns the highest batch number up to which all batches have been received, or 0 if batch 1 is
   * missing.
   */
  public synchronized long last() {
    return last;
  }

  /** Returns the number of received messages, including those beyond a gap. */
  public synchronized long receivedMessages() {
    return messages() + (long) outOfOrder.size() * batches.messages();
  }

  /** Returns the number of messages received without a gap. */
  public synchronized long messages() {
    return batches.messagesUpTo(last);
  }
}
