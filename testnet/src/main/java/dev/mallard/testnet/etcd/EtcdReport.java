package dev.mallard.testnet.etcd;

import dev.mallard.testnet.demo.Check;
import dev.mallard.testnet.demo.Latencies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** What a script has measured and checked. */
public final class EtcdReport {
  private final List<Figure> figures = new ArrayList<>();
  private final List<Check> checks = new ArrayList<>();

  private record Figure(String name, double value, String unit) {}

  void figure(String name, double value, String unit) {
    figures.add(new Figure(name, value, unit));
  }

  void lag(String when, Latencies lag) {
    figure("lag " + when + ", p50", (double) lag.p50(), "ms");
    figure("lag " + when + ", p99", (double) lag.p99(), "ms");
  }

  void check(String name, boolean isHeld, String detail) {
    checks.add(new Check(name, isHeld, detail));
  }

  /** That the same changes were made on both sides, and that there were some. */
  void checkSame(String which, List<History.Write> made, List<History.Write> arrived) {
    int differs = Arrays.mismatch(made.toArray(), arrived.toArray());
    check(
        which + ": nothing lost, nothing twice, order kept",
        differs < 0 && !made.isEmpty(),
        differs < 0
            ? made.size() + " changes"
            : made.size()
                + " made, "
                + arrived.size()
                + " arrived, others from number "
                + differs
                + " on");
  }

  /** Whether every check has held. */
  public boolean isHeld() {
    return checks.stream().allMatch(Check::held);
  }

  /** For people. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("", "Figures"));
    for (Figure figure : figures) {
      boolean isRound = figure.value() >= 100 || figure.value() == Math.rint(figure.value());
      lines.add(
          String.format(
              Locale.ROOT,
              "  %-54s %,8." + (isRound ? 0 : 2) + "f %s",
              figure.name(),
              figure.value(),
              figure.unit()));
    }
    lines.addAll(List.of("", "Checks"));
    checks.forEach(check -> lines.add(check.line()));
    lines.addAll(List.of("", isHeld() ? "Every check held." : "NOT every check held."));
    return lines;
  }

  /** For programs. */
  public String toJson() {
    return new JsonMapper()
        .writerWithDefaultPrettyPrinter()
        .writeValueAsString(Map.of("held", isHeld(), "figures", figures, "checks", checks));
  }
}
