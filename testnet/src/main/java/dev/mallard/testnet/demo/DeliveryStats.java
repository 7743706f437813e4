package dev.mallard.testnet.demo;

import dev.mallard.testnet.demo.evidence.StreamEvidence.DeliveryTransaction;
import java.util.List;

/**
 * Statistics of the delivery transactions that executed a burst's transfers.
 *
 * @param deliveries the number of delivery transactions
 * @param failed the number of delivery transactions that failed
 * @param gasEach the gas of all deliveries per transfer, including certificate verification
 * @param aSecond the transfers executed per second between the first and the last block with a
 *     delivery, summed over all directions
 */
public record DeliveryStats(long deliveries, long failed, double gasEach, double aSecond) {
  /** Computes the statistics from one list of deliveries per direction. */
  static DeliveryStats of(List<List<DeliveryTransaction>> directions) {
    List<DeliveryTransaction> all = directions.stream().flatMap(List::stream).toList();
    return new DeliveryStats(
        all.size(),
        all.stream().filter(delivery -> !delivery.successful()).count(),
        (double) all.stream().mapToLong(DeliveryTransaction::gas).sum()
            / all.stream().mapToLong(DeliveryStats::transfers).sum(),
        directions.stream().mapToDouble(DeliveryStats::aSecond).sum());
  }

  private static long transfers(DeliveryTransaction delivery) {
    return delivery.successful() ? delivery.lastIndex() - delivery.firstIndex() + 1 : 0;
  }

  /**
   * Returns the transfers per second in one direction. Time is measured from the first block with a
   * delivery, so that block's transfers are not counted.
   */
  private static double aSecond(List<DeliveryTransaction> deliveries) {
    long first = deliveries.getFirst().blockSeconds();
    double after =
        deliveries.stream()
            .filter(delivery -> delivery.blockSeconds() > first)
            .mapToLong(DeliveryStats::transfers)
            .sum();
    return after / Math.max(1, deliveries.getLast().blockSeconds() - first);
  }
}
