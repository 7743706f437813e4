package dev.mallard.testnet.bench.report;

import dev.mallard.testnet.sim.trace.view.Svg;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Draws throughput by strategy and cluster size, as in Figure 7 of the Picsou paper, with the
 * measured ratios and the paper's below it.
 */
public final class StrategyFigure {
  /** The title of the experiment with 100 B messages. */
  public static final String SMALL = "small messages, more replicas";

  /** The title of the experiment with 1 MB messages. */
  public static final String LARGE = "large messages, more replicas";

  private static final String PLAIN = "mallard, plain";
  private static final String LEADERS = "leader to leader";
  private static final String QUORUM = "one to u + 1";
  private static final String FEW = "4 replicas";
  private static final String MANY = "19 replicas";
  private static final int PANEL_WIDTH = 470;
  private static final int LINE = 17;
  private static final int HEIGHT = Plot.HEIGHT + 13 * LINE;
  private static final String STRONG = "style=\"fill:#0f172a;font-weight:600\"";

  /** One half of the figure, with the paper's ratios by baseline and cluster size. */
  private record Panel(String experiment, String title, Map<String, Map<String, String>> paper) {}

  private static final List<Panel> PANELS =
      List.of(
          new Panel(
              SMALL,
              "100 B messages",
              Map.of(
                  BenchSummary.ALL_TO_ALL,
                  Map.of(FEW, "2.5", MANY, "6.6"),
                  LEADERS,
                  Map.of(MANY, "4.4"),
                  QUORUM,
                  Map.of(MANY, "4.9"))),
          new Panel(
              LARGE,
              "1 MB messages",
              Map.of(
                  BenchSummary.ALL_TO_ALL,
                  Map.of(FEW, "3.2", MANY, "12.1"),
                  LEADERS,
                  Map.of(MANY, "over 12"),
                  QUORUM,
                  Map.of(MANY, "over 12"))));

  private StrategyFigure() {}

  /** Returns the figure as an SVG document, if the report has both experiments. */
  static Optional<String> of(BenchReport report) {
    Svg svg =
        Plot.card(
            2 * PANEL_WIDTH,
            HEIGHT,
            "Throughput by strategy and cluster size",
            BenchSummary.warning(report));
    for (int i = 0; i < PANELS.size(); i++) {
      Panel panel = PANELS.get(i);
      Optional<BenchReport.ExperimentResult> result =
          report.answers().stream()
              .filter(each -> each.title().equals(panel.experiment()))
              .findFirst();
      if (result.isEmpty()) {
        return Optional.empty();
      }
      svg.raw("<g transform=\"translate(" + i * PANEL_WIDTH + " 4)\">");
      draw(svg, panel, result.get());
      svg.raw("</g>");
    }
    svg.text(
        32,
        HEIGHT - 2.0 * LINE,
        "",
        "The plain stream has no signatures, encryption or disk. All replicas share one machine here, unlike in the paper.");
    svg.text(32, (double) HEIGHT - LINE, "", report.machine());
    return Optional.of(svg.end());
  }

  private static String rounds(BenchReport.ExperimentResult result) {
    int fewest = result.rows().stream().mapToInt(row -> row.rounds().size()).min().orElse(0);
    return fewest == 1 ? "medians where repeated" : "medians";
  }

  private static void draw(Svg svg, Panel panel, BenchReport.ExperimentResult result) {
    List<String> steps = result.steps();
    Plot plot =
        new Plot(
            panel.title(),
            "MB/s of payload (log scale), " + rounds(result),
            steps,
            BenchPlots.lines(result, BenchReport.Row::megabytesASecond),
            true,
            PANEL_WIDTH);
    plot.draw(svg);
    double y = Plot.HEIGHT + LINE;
    double labels = plot.x(Math.max(1, steps.size() - 1)) + 28;
    svg.text(32, y, STRONG, "Mallard's plain stream as a multiple of each baseline");
    y += 1.5 * LINE;
    for (String baseline : List.of(BenchSummary.ALL_TO_ALL, LEADERS, QUORUM)) {
      svg.line(32, y - LINE, PANEL_WIDTH - 10.0, y - LINE, "class=\"grid\"");
      svg.text(labels, y, STRONG, baseline);
      svg.text(labels, y + LINE, "", "Picsou paper");
      for (int i = 0; i < steps.size(); i++) {
        String step = steps.get(i);
        String measured =
            result
                .row(step, PLAIN)
                .flatMap(plain ->
                    result.row(step, baseline).flatMap(base -> BenchSummary.ratio(plain, base)))
                .map(ratio -> Spread.number(ratio.median()))
                .orElse("–");
        svg.text(plot.x(i), y, "text-anchor=\"middle\" " + STRONG, measured);
        svg.text(
            plot.x(i),
            y + LINE,
            "text-anchor=\"middle\"",
            panel.paper().getOrDefault(baseline, Map.of()).getOrDefault(step, ""));
      }
      y += 2.5 * LINE;
    }
  }
}
