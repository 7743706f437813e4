package dev.mallard.picsou.internal.replica.port;

/**
 * A worker pool with a bounded queue, which keeps signature work, disk reads and chain calls off
 * the event loops.
 */
public interface Workers {
  /**
   * Queues work on behalf of a peer. Returns false if the queue is full; the caller then drops the
   * work, and the protocol's retransmissions make up for it.
   */
  default boolean offer(Runnable work) {
    return offer(work, () -> {});
  }

  /**
   * Queues the node's own work. It is not subject to the queue limit of {@code offer}, because the
   * protocol's flow control already bounds the amount of such work.
   *
   * @param failed runs if the work throws
   */
  void post(Runnable work, Runnable failed);

  /**
   * Queues work that is not expected to throw, and returns false if the queue is full.
   *
   * @param failed runs if the work throws, so that no caller waits for its result forever
   */
  boolean offer(Runnable work, Runnable failed);
}
