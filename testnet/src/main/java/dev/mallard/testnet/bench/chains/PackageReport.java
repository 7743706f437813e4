package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.bench.report.BenchText;
import dev.mallard.testnet.bench.report.Spread;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The results of {@code bench packages}, or of {@code bench hyperlane}, whose contenders take the
 * place of packages.
 *
 * @param packages each package's version and file name; the first is the base of all ratios
 * @param isFinished whether every round has been tried
 */
public record PackageReport(
    List<String> packages,
    List<Row> rows,
    List<String> notes,
    List<String> failures,
    boolean isFinished) {
  /** One figure, with a column for each package. */
  public record Row(String figure, String title, List<Column> columns) {}

  /**
   * One package's measurements of a figure.
   *
   * @param value empty if no round succeeded
   * @param ratio the ratio to the first package, taken within each round that both completed
   */
  public record Column(List<Double> rounds, Optional<Spread> value, Optional<Spread> ratio) {}

  /** The figures of the release package with the given index in one repetition of the benchmark. */
  record Round(int number, int packageIndex, Map<Figure, Double> figures) {}

  static List<Row> rowsOf(List<Round> rounds, int packages) {
    return Stream.of(Figure.values())
        .filter(figure -> rounds.stream().anyMatch(round -> round.figures().containsKey(figure)))
        .map(figure ->
            new Row(
                figure.name().toLowerCase(Locale.ROOT),
                figure.title(),
                IntStream.range(0, packages)
                    .mapToObj(index -> column(rounds, figure, index))
                    .toList()))
        .toList();
  }

  private static Column column(List<Round> rounds, Figure figure, int index) {
    Map<Integer, Double> base = byRound(rounds, figure, 0);
    Map<Integer, Double> own = byRound(rounds, figure, index);
    List<Double> ratios =
        own.entrySet().stream()
            .map(round -> round.getValue() / base.getOrDefault(round.getKey(), Double.NaN))
            .filter(Double::isFinite)
            .toList();
    List<Double> values = List.copyOf(own.values());
    return new Column(values, spread(values), index == 0 ? Optional.empty() : spread(ratios));
  }

  private static Map<Integer, Double> byRound(List<Round> rounds, Figure figure, int index) {
    Map<Integer, Double> values = new TreeMap<>();
    for (Round round : rounds) {
      Double value = round.figures().get(figure);
      if (round.packageIndex() == index && value != null) {
        values.put(round.number(), value);
      }
    }
    return values;
  }

  private static Optional<Spread> spread(List<Double> values) {
    return values.isEmpty()
        ? Optional.empty()
        : Optional.of(Spread.of(values, Double::doubleValue));
  }

  static String letter(int packageIndex) {
    return Character.toString('A' + packageIndex);
  }

  /** Returns the report as a JSON document. */
  public String toJson() {
    return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
  }

  /** Prints the report as a table. */
  public void print(PrintWriter out) {
    List<String> legend = new ArrayList<>();
    List<String> heading = new ArrayList<>(List.of(""));
    for (int index = 0; index < packages.size(); index++) {
      legend.add(letter(index) + ": " + packages.get(index));
      heading.addAll(List.of(letter(index), letter(index) + " / A"));
    }
    List<List<String>> table = new ArrayList<>(List.of(heading));
    for (Row row : rows) {
      List<String> cells = new ArrayList<>(List.of(row.title()));
      for (Column column : row.columns()) {
        cells.add(column.value().map(Spread::text).orElse("-"));
        cells.add(column.ratio().map(Spread::text).orElse(""));
      }
      table.add(cells);
    }
    BenchText.section("Contenders", legend, out);
    out.println("\nMedians of the rounds, with their range. Ratios are taken within a round.");
    table.forEach(cells -> out.println(BenchText.aligned(cells, table)));
    BenchText.section("Conditions", notes, out);
    BenchText.section("FAILED rounds", failures, out);
    out.flush();
  }
}
