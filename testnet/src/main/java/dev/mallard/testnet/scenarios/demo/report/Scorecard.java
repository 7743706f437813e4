package dev.mallard.testnet.scenarios.demo.report;

import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.Report;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/** A report of named figures and checks, which a scenario adds while it runs. */
public final class Scorecard implements Report {
  private final List<Figure> figures = new ArrayList<>();
  private final List<Check> checks = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private String section = "Figures";

  private record Figure(
      String name, double value, double min, double max, String unit, String section) {}

  /** Sets the heading of the figures that follow. */
  public void section(String heading) {
    section = heading;
  }

  /** Adds a figure to the current section. */
  public void figure(String name, double value, String unit) {
    figure(name, value, value, value, unit);
  }

  /** Adds the median and the range of repeated measurements to the current section. */
  public void figure(String name, double median, double min, double max, String unit) {
    figures.add(new Figure(name, median, min, max, unit, section));
  }

  /** Adds a line about the conditions of all figures, unless the report already has it. */
  public void note(String line) {
    notes.add(line);
  }

  /**
   * Adds the p50 and p99 of the replication lag as two figures, in milliseconds. The lag is the
   * time from a write in one cluster to its arrival in the other. {@code when} describes the
   * conditions, such as "without faults".
   */
  public void lag(String when, Latencies lag) {
    figure("lag " + when + ", p50", (double) lag.p50(), "ms");
    figure("lag " + when + ", p99", (double) lag.p99(), "ms");
  }

  /** Adds the result of a check. */
  public void check(String name, boolean isHeld, String detail) {
    checks.add(new Check(name, isHeld, detail));
  }

  /**
   * Adds a check that passes if {@code arrived} equals {@code made}, in the same order, and is not
   * empty.
   */
  public <T> void checkSame(String label, List<T> made, List<T> arrived) {
    int mismatchIndex = Arrays.mismatch(made.toArray(), arrived.toArray());
    check(
        label + ": nothing lost, nothing duplicated, order preserved",
        mismatchIndex < 0 && !made.isEmpty(),
        mismatchIndex < 0
            ? made.size() + " changes"
            : made.size()
                + " made, "
                + arrived.size()
                + " arrived, first mismatch at index "
                + mismatchIndex);
  }

  @Override
  public List<Check> checks() {
    return List.copyOf(checks);
  }

  @Override
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    String heading = "";
    for (Figure figure : figures) {
      if (!figure.section().equals(heading)) {
        heading = figure.section();
        lines.addAll(lines.isEmpty() ? List.of(heading) : List.of("", heading));
      }
      String range =
          figure.min() < figure.max()
              ? " (" + number(figure.min()) + " to " + number(figure.max()) + ")"
              : "";
      lines.add(
          String.format(
              Locale.ROOT,
              "  %-54s %8s %s",
              figure.name(),
              number(figure.value()),
              (figure.unit() + range).strip()));
    }
    notes.forEach(note -> lines.addAll(List.of("", note)));
    lines.addAll(List.of("", "Checks"));
    checks.forEach(check -> lines.add(check.line()));
    return lines;
  }

  private static String number(double value) {
    boolean isRound = value >= 100 || value == Math.rint(value);
    return String.format(Locale.ROOT, isRound ? "%,.0f" : "%,.2f", value);
  }

  @Override
  public String toJson() {
    return new JsonMapper()
        .writerWithDefaultPrettyPrinter()
        .writeValueAsString(
            Map.of("held", isHeld(), "figures", figures, "checks", checks, "notes", notes));
  }
}
