package dev.mallard.testnet.sim.scale;

import dev.mallard.testnet.sim.trace.Trace;
import java.util.Map;

/**
 * One run of one size. Counts are of both streams together and the same on every machine.
 *
 * @param size replicas a side
 * @param silentPercent of each side's stake at most
 * @param honest replicas of both sides that do what the protocol says
 * @param crossingsMax the most often that one bundle was sent across
 * @param messages of honest replicas, by kind
 * @param bytes of these, entries left out
 * @param laterControl messages that are no bundles, from each stream's second bundle on
 * @param heldMillis half of the bundles were held by all honest replicas so long after they were
 *     final
 * @param heldMillisP99 the same for 99 % of them
 * @param heldMillisMax the slowest one
 * @param runMillis that the run took on this machine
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

  double messagesOfABundle(Trace.Kind kind) {
    return (double) messages.getOrDefault(kind.label(), 0L) / bundles;
  }

  /** All control messages for one bundle, once both streams have started. */
  double controlOfABundle() {
    return (double) laterControl / Math.max(1, bundles - 2);
  }

  /** Control bytes that one replica sends for one bundle. */
  double bytesOfABundle() {
    return (double) bytes.values().stream().mapToLong(Long::longValue).sum() / bundles / honest;
  }
}
