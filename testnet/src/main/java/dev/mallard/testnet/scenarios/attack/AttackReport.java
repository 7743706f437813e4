package dev.mallard.testnet.scenarios.attack;

import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.attack.NodeMeter.Impact;
import dev.mallard.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The results of a run of attacks.
 *
 * @param isRestored whether the network worked again after the last attack
 */
public record AttackReport(List<AttackResult> results, boolean isRestored) implements Report {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

  private static final List<String> TITLES =
      List.of("memory", "cpu", "log", "disk", "unresponsive");

  @Override
  public List<Check> checks() {
    List<Check> checks = new ArrayList<>();
    for (AttackResult result : results) {
      checks.add(new Check(result.name(), result.isHeld(), String.join("; ", result.findings())));
    }
    checks.add(new Check("the network works after the attacks", isRestored, ""));
    return checks;
  }

  @Override
  public String verdict() {
    return isHeld()
        ? "The nodes withstood all attacks."
        : "The nodes did NOT withstand all attacks, or an attack could not be carried out.";
  }

  /** Returns a table of the attacks' names and descriptions. */
  public static List<String> list(List<Attack> attacks) {
    TextTable table = new TextTable(List.of("attack", "description"));
    attacks.forEach(attack -> table.row(List.of(attack.name(), attack.sentence())));
    return table.lines();
  }

  /**
   * Returns a table with a row for each attack, or for each node if there is only one result. After
   * the table comes one line for each problem that an attack caused.
   */
  @Override
  public List<String> lines() {
    List<String> lines =
        new ArrayList<>(results.size() == 1 ? nodes(results.getFirst()) : attacks(results));
    List<String> problems = new ArrayList<>();
    for (AttackResult result : results) {
      result.findings().forEach(finding -> problems.add("! " + result.name() + ": " + finding));
    }
    if (!problems.isEmpty()) {
      lines.add("");
      lines.addAll(problems);
    }
    return lines;
  }

  private static List<String> nodes(AttackResult result) {
    TextTable table = new TextTable(titles("node"));
    result.nodes().forEach(node -> table.row(row(node.node(), node)));
    List<String> lines = table.lines();
    lines.add("");
    lines.add("transfers: " + transfers(result) + "; baseline: " + seconds(result.usual().p50()));
    lines.add("recovery time: " + recovered(result));
    lines.add(
        String.format(
            Locale.ROOT, "attackers used %.0f %% of a core", result.attackersCpuPercent()));
    return lines;
  }

  private static List<String> attacks(List<AttackResult> results) {
    List<String> titles = titles("attack");
    titles.addAll(List.of("transfers", "recovery"));
    TextTable table = new TextTable(titles);
    for (AttackResult result : results) {
      List<String> row = row(result.name(), worst(result.nodes()));
      row.addAll(List.of(transfers(result), recovered(result)));
      table.row(row);
    }
    List<String> lines = table.lines();
    lines.add("");
    lines.add(
        "Each figure is the worst across the nodes. The baseline transfer latency is "
            + seconds(results.getFirst().usual().p50())
            + ".");
    return lines;
  }

  private static List<String> titles(String first) {
    List<String> titles = new ArrayList<>(List.of(first));
    titles.addAll(TITLES);
    return titles;
  }

  private static List<String> row(String name, Impact node) {
    return new ArrayList<>(
        List.of(
            name,
            node.alive() ? node.rssMiB() + " MiB" : "EXITED",
            String.format(Locale.ROOT, "%.0f %%", node.cpuPercent()),
            (node.logBytes() >> 10) + " KiB",
            (node.diskBytes() >> 20) + " MiB",
            seconds(node.silentMillis())));
  }

  /** Returns the worst value of each measurement across the nodes. */
  private static Impact worst(List<Impact> nodes) {
    return new Impact(
        "",
        nodes.stream().allMatch(Impact::alive),
        nodes.stream().mapToLong(Impact::rssMiB).max().orElse(0),
        nodes.stream().mapToDouble(Impact::cpuPercent).max().orElse(0),
        nodes.stream().mapToLong(Impact::logBytes).max().orElse(0),
        nodes.stream().mapToLong(Impact::diskBytes).max().orElse(0),
        nodes.stream().mapToLong(Impact::silentMillis).max().orElse(0));
  }

  private static String transfers(AttackResult result) {
    return seconds(result.during().p50());
  }

  private static String recovered(AttackResult result) {
    return result.recoveredMillis() < 0 ? "TIMED OUT" : seconds(result.recoveredMillis());
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }

  /** Returns the complete results as indented JSON. */
  @Override
  public String toJson() {
    return JSON.writeValueAsString(results) + "\n";
  }
}
