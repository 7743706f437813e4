package dev.mallard.testnet.sim.run;

import dev.mallard.node.api.json.Json;
import dev.mallard.testnet.sim.spec.Clause;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Formats the results of seed and mutant runs as JSON. */
public final class RunJson {
  private RunJson() {}

  record Seeds(
      long from,
      long seeds,
      int failed,
      long events,
      long bundles,
      long cpuMillis,
      long wallMillis,
      List<SeedRuns.Failure> failures,
      Map<String, Long> clauses) {}

  record Mutants(int mutants, long caught, long medianSeeds, List<Row> rows) {}

  record Row(String name, String what, boolean caught, long seeds, Optional<String> clause) {}

  /** Returns the report on a range of seeds as JSON. */
  public static String of(SeedRuns.Report report) {
    Map<String, Long> clauses = new LinkedHashMap<>();
    for (Clause clause : Clause.values()) {
      clauses.put(clause.tag(), report.coverage().of(clause));
    }
    return Json.writePretty(
        new Seeds(
            report.from(),
            report.count(),
            report.failures().size(),
            report.events(),
            report.bundles(),
            report.cpuMillis(),
            report.wallMillis(),
            report.failures(),
            clauses));
  }

  /** Returns the results of the mutant searches as JSON. */
  public static String of(List<MutantRuns.SearchResult> runs) {
    List<Row> rows = runs.stream().map(RunJson::row).toList();
    long caught = rows.stream().filter(Row::caught).count();
    return Json.writePretty(new Mutants(rows.size(), caught, MutantRuns.median(runs), rows));
  }

  private static Row row(MutantRuns.SearchResult run) {
    Optional<String> clause = run.violation().map(found -> found.clause());
    return new Row(
        run.named().name(), run.named().description(), clause.isPresent(), run.seeds(), clause);
  }
}
