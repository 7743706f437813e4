package dev.mallard.testnet.bench;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Measures one protocol at a time, under the conditions that a {@link Cell} describes. */
interface Meter extends AutoCloseable {
  /**
   * The outcome of a measurement.
   *
   * @param result the figures of a throughput measurement
   * @param series the messages per second in each interval of a time series
   * @param jvm how the options of the measuring JVM compare with the shipped ones
   * @param error why the measurement failed; empty if it succeeded
   */
  record Reading(
      Optional<MeasurementResult> result, List<Double> series, String jvm, String error) {}

  /**
   * Measures a cell.
   *
   * @param offered the messages offered each second, or 0 for an unlimited source
   * @throws IOException if the measurement fails
   * @throws InterruptedException if the program is being stopped
   */
  Reading measure(Cell cell, double offered) throws IOException, InterruptedException;

  @Override
  default void close() {}
}
