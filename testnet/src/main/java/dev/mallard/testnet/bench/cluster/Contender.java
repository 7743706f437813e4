package dev.mallard.testnet.bench.cluster;

import dev.mallard.picsou.internal.certify.Protection;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A protocol under test, which transfers the source cluster's messages to the destination cluster.
 */
public interface Contender {
  /** Returns the contender's name in result tables. */
  String title();

  /** Returns a short summary of the contender's delivery guarantees. */
  String guarantees();

  /** Returns a short description of the contender's hash function and bundle limits. */
  default String bundles() {
    return "no hash, 256 KiB";
  }

  /** Returns a generator of source data with messages of the given size. */
  default Batches batches(int messageBytes) {
    return new Batches(messageBytes);
  }

  /**
   * Returns whether the protocol delivers every message, even if the scenario crashes some
   * replicas.
   */
  default boolean isLossless() {
    return true;
  }

  /** Returns whether the protocol connects its replicas itself, without {@link Replica#network}. */
  default boolean hasOwnNetwork() {
    return false;
  }

  /** Returns the protection level of the replicas' connections. */
  Protection protection();

  /**
   * Returns the number of extra hosts that the protocol needs, such as for Kafka brokers. They are
   * numbered after the replicas' hosts.
   */
  default int helpers() {
    return 0;
  }

  /** Returns the warm-up time before measurement starts. */
  default int warmUpMillis() {
    return 1_500;
  }

  /**
   * Returns whether the source can run several seconds ahead of the destination. If so, a short
   * sample is misleading, and the benchmark times a long run from its start to its last message.
   */
  default boolean isSlowToSettle() {
    return false;
  }

  /**
   * Returns the number of delivered messages. By default, this is the median, over the live
   * destination replicas, of the number of messages that each has received without a gap.
   */
  default long delivered(Clusters clusters) {
    long[] messages =
        Clusters.alive(clusters.destinations())
            .mapToLong(replica -> replica.sink().messages())
            .sorted()
            .toArray();
    return messages[(messages.length - 1) / 2];
  }

  /** A started contender, which transmits as fast as it can. */
  interface Running extends AutoCloseable {
    /**
     * Verifies that the contender is still working.
     *
     * @throws IllegalStateException if a component has stopped, which would invalidate the results
     */
    void check();

    /**
     * Simulates a crash: closes a replica's connections and stops it for the rest of the run. The
     * caller must not crash more replicas than the protocol tolerates. Unsupported by default.
     */
    default void crash(Replica replica) {
      throw new UnsupportedOperationException(
          "this contender does not support crashes during a run");
    }

    /**
     * Returns the CPU time of any extra processes that the protocol runs, such as Kafka brokers, in
     * nanoseconds.
     */
    default long helperCpuNanos() {
      return 0;
    }

    /** Stops transmitting, and waits until all work has ended. */
    @Override
    void close();
  }

  /**
   * Starts transmitting.
   *
   * @param folder a temporary folder for the contender's files
   */
  Running start(
      Clusters clusters, BenchScenario scenario, Batches batches, SourceLimit limit, Path folder)
      throws IOException;
}
