package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.report.BenchSummary;
import java.util.EnumSet;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/**
 * The loads of the overload experiment, in the order of a round. A protocol that collapses is slow
 * with an unlimited source, so the probes search for a higher goodput at limited rates.
 */
enum Load {
  UNLIMITED(BenchSummary.UNLIMITED, 0),
  PROBE_1("probe 1 (1.15x)", 1.15),
  PROBE_2("probe 2 (1.3x)", 1.3),
  PROBE_3("probe 3 (1.5x)", 1.5),
  PROBE_4("probe 4 (2x)", 2),
  OVERLOAD(BenchSummary.TWICE_THE_CAPACITY, 2);

  /** The factor by which a probe must raise the goodput for the search to continue. */
  private static final double GAIN_MIN = 1.05;

  private final String title;

  /** The offered rate as a multiple of the round's highest goodput so far. */
  private final double factor;

  Load(String title, double factor) {
    this.title = title;
    this.factor = factor;
  }

  String title() {
    return title;
  }

  /**
   * Returns the messages to offer each second: 0 for an unlimited source, and empty for a probe
   * after the search has ended.
   *
   * @param goodput the goodput at each earlier load of the round, or 0 if it was skipped
   */
  OptionalDouble offered(ToDoubleFunction<Load> goodput) {
    double peak = 0;
    boolean isRising = true;
    for (Load earlier : EnumSet.complementOf(EnumSet.range(this, OVERLOAD))) {
      double measured = goodput.applyAsDouble(earlier);
      isRising = measured > GAIN_MIN * peak;
      peak = Math.max(peak, measured);
    }
    return isRising || this == OVERLOAD ? OptionalDouble.of(factor * peak) : OptionalDouble.empty();
  }
}
