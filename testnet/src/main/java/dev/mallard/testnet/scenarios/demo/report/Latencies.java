package dev.mallard.testnet.scenarios.demo.report;

import dev.mallard.testnet.scenarios.demo.evidence.TransferResult;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult.Stage;
import dev.mallard.testnet.scenarios.demo.evidence.TransferState;
import java.util.List;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;

/**
 * Percentiles of a set of latencies, in milliseconds.
 *
 * @param samples the number of latencies measured
 */
public record Latencies(long samples, long p50, long p99, long max) {
  private static final long MILLIS_MAX = 3_600_000;
  private static final int DIGITS = 3;
  private static final double P50 = 50.0;
  private static final double P99 = 99.0;

  /**
   * Returns the latencies between two stages of the executed transfers. Transfers in any other
   * state, such as those that were made to fail and be refunded, are excluded.
   */
  public static Latencies between(Stage from, Stage to, List<TransferResult> transfers) {
    LongStream.Builder times = LongStream.builder();
    for (TransferResult settled : transfers) {
      Long start = settled.stages().get(from);
      Long end = settled.stages().get(to);
      if (settled.state() == TransferState.EXECUTED && start != null && end != null) {
        times.add(end - start);
      }
    }
    return of(times.build());
  }

  /** Computes the percentiles of the given durations, which are in milliseconds. */
  public static Latencies of(LongStream times) {
    Histogram histogram = new Histogram(MILLIS_MAX, DIGITS);
    times.forEach(millis -> histogram.recordValue(Math.clamp(millis, 0, MILLIS_MAX)));
    return new Latencies(
        histogram.getTotalCount(),
        histogram.getValueAtPercentile(P50),
        histogram.getValueAtPercentile(P99),
        histogram.getMaxValue());
  }
}
