package dev.mallard.testnet.bench;

import dev.mallard.certify.Protection;
import java.io.IOException;
import java.nio.file.Path;

/** A way to bring what one cluster says to another one. */
interface Contender {
  /** How tables call it. */
  String title();

  /** What whoever uses it can rely on, in a few words. */
  String guarantees();

  /** How it hashes messages, and how many travel together. */
  default String bundles() {
    return "no hash, 256 KiB";
  }

  /** What its source says, in messages of one size. */
  default Batches batches(int messageBytes) {
    return new Batches(messageBytes);
  }

  /** Whether all that the source says arrives although replicas have crashed. */
  default boolean isLossless() {
    return true;
  }

  /** How its connections are guarded. */
  Protection protection();

  /** Hosts that it needs beside those of the replicas; they come after them. */
  default int helpers() {
    return 0;
  }

  /** How long it runs before anything is counted. */
  default int warmMillis() {
    return 1_500;
  }

  /** Whether its window holds seconds of work, so that only a long, whole run can be timed. */
  default boolean isSlowToSettle() {
    return false;
  }

  /** Messages that have been delivered: what the median replica has without a gap. */
  default long delivered(Clusters clusters) {
    long[] messages =
        Clusters.alive(clusters.destinations())
            .mapToLong(replica -> replica.sink().messages())
            .sorted()
            .toArray();
    return messages[(messages.length - 1) / 2];
  }

  /** Transmits as fast as it can. */
  interface Running extends AutoCloseable {
    /**
     * Whether all goes as it should.
     *
     * @throws IllegalStateException if something has stopped, which would make figures worthless
     */
    void check();

    /** A replica loses power; it is one that may. */
    default void crash(Replica replica) {
      throw new UnsupportedOperationException("its replicas do not die in the middle");
    }

    /** Processor time of processes beside this one. */
    default long helperNanos() {
      return 0;
    }

    /** Ends it; waits until nothing runs any more. */
    @Override
    void close();
  }

  /**
   * Begins to transmit.
   *
   * @param folder for what it writes; empty
   */
  Running start(Clusters clusters, Scene scene, Batches batches, Goal goal, Path folder)
      throws IOException;
}
