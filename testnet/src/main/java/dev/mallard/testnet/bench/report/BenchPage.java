package dev.mallard.testnet.bench.report;

import dev.mallard.testnet.sim.trace.view.Svg;
import java.util.List;
import java.util.Locale;

/**
 * Renders a report as a self-contained HTML page that shows each result as a bar and as numbers.
 */
public final class BenchPage {
  private static final String HEAD =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <title>Mallard throughput benchmark</title>
      <style>
        :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif }
        body { max-width: 72rem; margin: 2rem auto; padding: 0 1rem }
        table { width: 100%; border-collapse: collapse; margin: 0 0 2rem }
        caption { text-align: left; font-weight: 600; padding: 1rem 0 .3rem }
        th { font-weight: 400; text-align: left; padding: .15rem .8rem .15rem 0 }
        td { text-align: right; white-space: nowrap; padding: .15rem .4rem }
        td.bar { width: 20%; padding: 0 }
        td.bar div { background: #8a8f98; height: 1rem; border-radius: 2px; min-width: 2px }
        tr.own td.bar div { background: #2f9e6e }
        thead th { text-align: right; opacity: .7 }
        thead th:first-child { text-align: left }
        .paper, small { opacity: .7 }
        figure { margin: 1.5rem 0 }
        summary { font-weight: 600; padding: .4rem 0; cursor: pointer }
      </style>
      """;

  private BenchPage() {}

  /** Returns the report as an HTML document. */
  public static String of(BenchReport report) {
    StringBuilder page = new StringBuilder(HEAD);
    page.append("<h1>Mallard throughput benchmark</h1>\n<p>")
        .append(Svg.escape(report.machine()))
        .append(", ")
        .append(Svg.escape(report.measuredAt()))
        .append(". Bars show payload throughput; the longest in each table is the fastest.</p>\n");
    report.answers().stream()
        .filter(result -> !result.rows().isEmpty())
        .findFirst()
        .ifPresent(experiment -> headline(page, experiment));
    BenchSummary.sections(report).forEach((title, lines) -> list(page, title, lines));
    BenchPlots.of(report)
        .forEach((name, picture) -> page.append("<figure>").append(picture).append("</figure>\n"));
    for (BenchReport.ExperimentResult experiment : report.answers()) {
      page.append("<details><summary>")
          .append(Svg.escape(experiment.title()))
          .append("</summary>\n<p class=\"paper\">")
          .append(Svg.escape(experiment.paper().isEmpty() ? "" : "Picsou, " + experiment.paper()))
          .append("</p>\n");
      experiment.steps().forEach(step -> table(page, step, experiment));
      page.append("</details>\n");
    }
    return page.append("</html>\n").toString();
  }

  /**
   * Appends the table at the top of the page. It shows the experiment's last scenario, which
   * normally has the largest messages.
   */
  private static void headline(StringBuilder page, BenchReport.ExperimentResult result) {
    page.append("<h2>").append(Svg.escape(result.title())).append("</h2>\n");
    String last = result.steps().getLast();
    table(page, last, result);
  }

  private static void list(StringBuilder page, String title, List<String> lines) {
    page.append("<h2>").append(Svg.escape(title)).append("</h2>\n<ul>\n");
    lines.forEach(line -> page.append("<li>").append(Svg.escape(line)).append("</li>\n"));
    page.append("</ul>\n");
  }

  private static void table(StringBuilder page, String step, BenchReport.ExperimentResult result) {
    List<BenchReport.Row> rows = result.rowsOf(step);
    double most = rows.stream().mapToDouble(BenchReport.Row::megabytesASecond).max().orElse(1);
    page.append("<table><caption>")
        .append(Svg.escape(step))
        .append(
            "</caption><thead><tr><th></th><th></th><th>MB/s</th><th>messages/s</th>"
                + "<th>CPU µs/msg</th><th>× all to all</th><th>of the bound</th></tr></thead><tbody>\n");
    for (BenchReport.Row row : rows) {
      page.append(
          String.format(
              Locale.ROOT,
              "<tr%s><th>%s<br><small>%s</small></th><td class=\"bar\"><div"
                  + " style=\"width:%.1f%%\"></div></td>"
                  + "<td>%.1f</td><td>%s</td><td>%,.2f</td><td>%s</td><td>%s</td></tr>%n",
              row.contender().startsWith("mallard") ? " class=\"own\"" : "",
              Svg.escape(row.contender()),
              Svg.escape((row.bundles().isEmpty() ? "" : row.bundles() + "; ") + row.guarantees()),
              100 * row.megabytesASecond() / most,
              row.megabytesASecond(),
              BenchSummary.rate(row).text(),
              row.cpuMicros(),
              BenchSummary.toAllToAll(result, row),
              BenchSummary.shareOfBound(row)));
    }
    page.append("</tbody></table>\n");
  }
}
