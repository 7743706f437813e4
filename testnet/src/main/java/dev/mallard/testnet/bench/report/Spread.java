package dev.mallard.testnet.bench.report;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The median and the range of repeated measurements. */
public record Spread(double median, double min, double max) {
  /** Summarizes one figure of at least one measurement. */
  public static <T> Spread of(List<T> measurements, ToDoubleFunction<T> figure) {
    double[] sorted = measurements.stream().mapToDouble(figure).sorted().toArray();
    int last = sorted.length - 1;
    return new Spread((sorted[last / 2] + sorted[sorted.length / 2]) / 2, sorted[0], sorted[last]);
  }

  Spread times(double factor) {
    return new Spread(median * factor, min * factor, max * factor);
  }

  /** Returns the median, followed by the range if the measurements differ. */
  public String text() {
    return number(median) + (min == max ? "" : " (" + range() + ")");
  }

  String range() {
    return number(min) + "-" + number(max);
  }

  /** Formats a number with at least three digits. */
  public static String number(double value) {
    return String.format(Locale.ROOT, value < 10 ? "%.2f" : value < 100 ? "%.1f" : "%,.0f", value);
  }
}
