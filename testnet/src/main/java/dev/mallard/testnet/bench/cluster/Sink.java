package dev.mallard.testnet.bench.cluster;

import java.util.HashSet;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * Tracks the batches that one destination replica has received, and verifies every byte.
 * Thread-safe.
 */
public final class Sink {
  private final Batches batches;
  private final Set<Long> outOfOrder = new HashSet<>();
  private long last;

  public Sink(Batches batches) {
    this.batches = batches;
  }

  /**
   * Records a batch. Batches may arrive in any order, and duplicates are ignored.
   *
   * @throws IllegalStateException if the bytes differ from those that the source generated
   */
  public synchronized void accept(long number, Bytes batch) {
    if (number > last && !outOfOrder.contains(number)) {
      if (!batches.matches(number, batch)) {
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
