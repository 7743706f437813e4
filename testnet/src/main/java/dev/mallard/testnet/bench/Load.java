package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.report.BenchSummary;
import java.util.EnumSet;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/**
 * The loads of the overload experiment, in the order in which they are measured. A protocol that
 * collapses under overload is slow with an unlimited source. The {@code PROBE} loads therefore
 * search for a higher goodput (rate of delivered messages) at limited rates.
 */
enum Load {
  UNLIMITED(BenchSummary.UNLIMITED, 0),
  PROBE_1("probe 1 (1.15x)", 1.15),
  PROBE_2("probe 2 (1.3x)", 1.3),
  PROBE_3("probe 3 (1.5x)", 1.5),
  PROBE_4("probe 4 (2x)", 2),
  OVERLOAD(BenchSummary.TWICE_THE_CAPACITY, 2);

  /**
   * The factor by which a load must exceed the highest goodput so far, for the next {@code PROBE}
   * load to be tried.
   */
  private static final double GAIN_MIN = 1.05;

  private final String title;

  /** The offered rate, as a multiple of the highest goodput at the earlier loads. */
  private final double factor;

  Load(String title, double factor) {
    this.title = title;
    this.factor = factor;
  }

  String title() {
    return title;
  }

  /**
   * Returns the messages to offer each second: 0 for an unlimited source, and empty for a {@code
   * PROBE} load that is skipped because the goodput has stopped rising.
   *
   * @param goodput the goodput at each earlier load in this repetition of the experiment, or 0 if
   *     that load was skipped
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
