package dev.mallard.testnet.sim.scale;

import dev.mallard.testnet.sim.trace.Trace;
import java.util.Map;

/**
 * The measurements of one configuration in a {@link ScaleRun}. Counts cover both streams and are
 * the same on every machine.
 *
 * @param size the number of replicas per chain
 * @param silentPercent the upper limit on the stake of each chain's replicas that send no messages,
 *     in percent
 * @param honest the number of honest replicas on both chains
 * @param crossingsMax the highest number of times that honest replicas sent any one bundle to the
 *     other chain
 * @param messages the number of messages sent by honest replicas, by kind
 * @param bytes the size of those messages, by kind, excluding the bundles' entries
 * @param laterControl the number of messages other than bundles, from each stream's second bundle
 *     on
 * @param heldMillis the median time from a bundle's finalization until all honest destination
 *     replicas hold it
 * @param heldMillisP99 the 99th percentile of that time
 * @param heldMillisMax the maximum of that time
 * @param runMillis the wall-clock duration of the run
 */
public record ScaleRow(
    int size,
    ScaleStakes stakes,
    int silentPercent,
    int honest,
    long bundles,
    int crossingsMax,
    Map<String, Long> messages,
    Map<String, Long> bytes,
    long laterControl,
    long heldMillis,
    long heldMillisP99,
    long heldMillisMax,
    long runMillis) {

  double messagesPerBundle(Trace.Kind kind) {
    return (double) messages.getOrDefault(kind.label(), 0L) / bundles;
  }

  /**
   * Returns the mean number of control messages (all messages except bundles) per bundle. Each
   * stream's first bundle is not counted.
   */
  double controlMessagesPerBundle() {
    return (double) laterControl / Math.max(1, bundles - 2);
  }

  /**
   * Returns the mean number of bytes that an honest replica sends per bundle, excluding the
   * bundles' entries.
   */
  double bytesPerReplicaAndBundle() {
    return (double) bytes.values().stream().mapToLong(Long::longValue).sum() / bundles / honest;
  }
}
