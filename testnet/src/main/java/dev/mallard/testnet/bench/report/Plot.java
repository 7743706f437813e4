package dev.mallard.testnet.bench.report;

import dev.mallard.testnet.sim.trace.view.Svg;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A line chart over a few steps, rendered as a self-contained SVG.
 *
 * @param unit the unit of the values
 * @param steps the labels of the x-axis, some of which may be empty
 * @param isLogarithmic whether the y-axis is logarithmic
 * @param width the width in pixels, including the labels
 */
record Plot(
    String title,
    String unit,
    List<String> steps,
    List<Line> lines,
    boolean isLogarithmic,
    int width) {
  Plot(String title, String unit, List<String> steps, List<Line> lines, boolean isLogarithmic) {
    this(title, unit, steps, lines, isLogarithmic, WIDTH);
  }

  /**
   * One line of the chart.
   *
   * @param values the value at each step; NaN where there is none
   */
  record Line(String name, List<Double> values) {}

  private static final int WIDTH = 880;
  static final int HEIGHT = 400;
  private static final int LEFT = 64;
  private static final int RIGHT = 150;
  private static final int TOP = 60;
  private static final int BOTTOM = 36;
  private static final int LABEL_DISTANCE = 15;

  private static final List<String> MALLARD_COLOURS =
      List.of("#059669", "#0891b2", "#2563eb", "#4338ca", "#0f172a");
  private static final List<String> BASELINE_COLOURS =
      List.of("#64748b", "#dc2626", "#b45309", "#9333ea", "#be185d");

  private static final String STYLE =
      """
      <style>
      text{font:12px system-ui,'Segoe UI',Helvetica,Arial,sans-serif;fill:#475569}
      .title{font-size:16px;font-weight:600;fill:#0f172a}
      .grid{stroke:#e2e8f0}.line{fill:none;stroke-width:2.2;stroke-linejoin:round}
      </style>\
      """;

  /** Returns the chart as an SVG document. */
  String svg(Optional<String> warning) {
    Svg svg = card(width, HEIGHT, title, warning);
    draw(svg);
    return svg.end();
  }

  /** Begins a document with its own background, so that it is legible on light and dark pages. */
  static Svg card(int width, int height, String label, Optional<String> warning) {
    Svg svg = new Svg().begin(width, height, /* isFixedSize= */ false, label).raw(STYLE);
    svg.rect(0, 0, width, height, "rx=\"8\" fill=\"#fff\"");
    warning.ifPresent(
        text -> svg.text(width - 10.0, 12, "text-anchor=\"end\" style=\"fill:#dc2626\"", text));
    return svg;
  }

  void draw(Svg svg) {
    svg.text(LEFT, 24, "class=\"title\"", title);
    svg.text(LEFT, 42, "", unit);
    grid(svg);
    List<String> colours = colours();
    for (int i = 0; i < lines.size(); i++) {
      line(svg, lines.get(i), colours.get(i));
    }
    labels(svg, colours);
  }

  private List<String> colours() {
    List<String> colours = new ArrayList<>();
    int own = 0;
    int others = 0;
    for (Line line : lines) {
      colours.add(
          line.name().startsWith("mallard")
              ? MALLARD_COLOURS.get(own++ % MALLARD_COLOURS.size())
              : BASELINE_COLOURS.get(others++ % BASELINE_COLOURS.size()));
    }
    return colours;
  }

  private double highest() {
    double highest = values().filter(value -> value > 0).max().orElse(1);
    return isLogarithmic ? Math.pow(10, Math.floor(Math.log10(highest)) + 1) : 1.1 * highest;
  }

  private double lowest() {
    return isLogarithmic
        ? Math.pow(10, Math.floor(Math.log10(values().filter(v -> v > 0).min().orElse(1))))
        : 0;
  }

  private DoubleStream values() {
    return lines.stream()
        .flatMap(line -> line.values().stream())
        .mapToDouble(Double::doubleValue)
        .filter(Double::isFinite);
  }

  double x(int step) {
    return LEFT + (double) step * (width - LEFT - RIGHT) / Math.max(1, steps.size() - 1);
  }

  private double y(double value) {
    double low = lowest();
    double high = highest();
    double share =
        isLogarithmic ? Math.log(value / low) / Math.log(high / low) : (value - low) / (high - low);
    return HEIGHT - BOTTOM - share * (HEIGHT - TOP - BOTTOM);
  }

  private void grid(Svg svg) {
    for (double tick : ticks()) {
      svg.line(LEFT, y(tick), (double) width - RIGHT, y(tick), "class=\"grid\"");
      svg.text(LEFT - 8.0, y(tick) + 4, "text-anchor=\"end\"", number(tick));
    }
    for (int step = 0; step < steps.size(); step++) {
      svg.text(x(step), HEIGHT - 14.0, "text-anchor=\"middle\"", steps.get(step));
    }
  }

  private List<Double> ticks() {
    List<Double> ticks = new ArrayList<>();
    if (isLogarithmic) {
      for (double tick = lowest(); tick <= highest() * 1.01; tick *= 10) {
        ticks.add(tick);
      }
    } else {
      double step = Math.pow(10, Math.floor(Math.log10(highest())));
      double spacing = highest() / step < 3 ? step / 2 : step;
      for (double mark = 0; mark <= highest(); mark += spacing) {
        ticks.add(mark);
      }
    }
    return ticks;
  }

  private static String number(double value) {
    BigDecimal rounded =
        BigDecimal.valueOf(value >= 1e6 ? value / 1e6 : value).round(new MathContext(3));
    return value >= 1e3 && value < 1e6
        ? String.format(Locale.ROOT, "%,.0f", value)
        : rounded.stripTrailingZeros().toPlainString() + (value >= 1e6 ? " M" : "");
  }

  private void line(Svg svg, Line line, String colour) {
    StringBuilder path = new StringBuilder();
    // A missing value leaves a gap in the line.
    int lastDrawn = Integer.MIN_VALUE;
    for (int step = 0; step < line.values().size(); step++) {
      double value = line.values().get(step);
      if (Double.isFinite(value) && (value > 0 || !isLogarithmic)) {
        path.append(lastDrawn == step - 1 ? "L" : "M")
            .append(String.format(Locale.ROOT, "%.1f %.1f", x(step), y(value)));
        lastDrawn = step;
        svg.rect(x(step) - 3, y(value) - 3, 6, 6, "rx=\"3\" fill=\"" + colour + "\"");
      }
    }
    svg.path(path.toString(), "class=\"line\" stroke=\"" + colour + "\"");
  }

  /** Draws each line's name beside its right end, and shifts names apart that would overlap. */
  private void labels(Svg svg, List<String> colours) {
    List<Integer> fromTop =
        IntStream.range(0, lines.size())
            .filter(i -> lastValue(lines.get(i)) > 0)
            .boxed()
            .sorted(Comparator.comparingDouble(i -> -lastValue(lines.get(i))))
            .toList();
    double free = TOP;
    for (int i : fromTop) {
      double y = Math.max(free, y(lastValue(lines.get(i))) + 4);
      free = y + LABEL_DISTANCE;
      svg.text(
          width - RIGHT + 10.0, y, "style=\"fill:" + colours.get(i) + "\"", lines.get(i).name());
    }
  }

  /** Returns the line's last finite value, or 0 if it has none. */
  private static double lastValue(Line line) {
    return line.values().stream().filter(Double::isFinite).reduce(0.0, (before, last) -> last);
  }
}
