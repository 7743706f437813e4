package dev.mallard.node.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Collects the samples of one scrape, in any order, and formats them with the Prometheus client. At
 * most {@link #SAMPLES_MAX} samples are kept, so that no label can grow a scrape without bound
 * ([G-4]). If two samples have the same name and labels, the first is kept. Labels are passed as
 * alternating names and values.
 */
public final class Samples {
  /** The maximum number of samples in one scrape. */
  public static final int SAMPLES_MAX = 5_000;

  private static final String TOTAL = "_total";
  private static final String INFO = "_info";

  private final Map<String, Family> families = new HashMap<>();
  private int count;

  private record Family(String help, Map<Labels, Double> values) {}

  /**
   * Adds a counter, a value that only increases while the process runs. Its name must end in {@code
   * _total}.
   */
  public Samples counter(String name, String help, Number value, String... labels) {
    return add(name, name.endsWith(TOTAL), help, value, labels);
  }

  /** Adds a gauge, a value that can rise and fall. Its name must not end in {@code _total}. */
  public Samples gauge(String name, String help, Number value, String... labels) {
    return add(name, !name.endsWith(TOTAL), help, value, labels);
  }

  /** Returns the label value that stands for an enum constant. */
  static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private Samples add(
      String name, boolean hasValidSuffix, String help, Number value, String... labels) {
    if (!hasValidSuffix || !name.startsWith("mallard_")) {
      throw new IllegalArgumentException("invalid name for a metric of this type: " + name);
    }
    if (count++ < SAMPLES_MAX) {
      Family family = families.computeIfAbsent(name, any -> new Family(help, new HashMap<>()));
      family.values().putIfAbsent(Labels.of(labels), value.doubleValue());
    }
    return this;
  }

  private static MetricSnapshot snapshot(String name, Family family) {
    String base = PrometheusNaming.sanitizeMetricName(name);
    if (name.endsWith(TOTAL)) {
      var counter = CounterSnapshot.builder().name(base).help(family.help());
      family
          .values()
          .forEach(
              (labels, n) -> counter.dataPoint(new CounterDataPointSnapshot(n, labels, null, 0)));
      return counter.build();
    }
    if (name.endsWith(INFO)) {
      var info = InfoSnapshot.builder().name(base).help(family.help());
      family.values().keySet().forEach(at -> info.dataPoint(new InfoDataPointSnapshot(at)));
      return info.build();
    }
    var gauge = GaugeSnapshot.builder().name(name).help(family.help());
    family.values().forEach((at, n) -> gauge.dataPoint(new GaugeDataPointSnapshot(n, at, null)));
    return gauge.build();
  }

  /** Returns the samples in the Prometheus text format, version 0.0.4. */
  @Override
  public String toString() {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    families.forEach((name, family) -> all.metricSnapshot(snapshot(name, family)));
    return PrometheusTextFormatWriter.create().toDebugString(all.build());
  }
}
