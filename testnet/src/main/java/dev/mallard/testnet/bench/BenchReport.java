package dev.mallard.testnet.bench;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What was measured, as it is kept in a file.
 *
 * @param machine where
 * @param measuredAt when, as ISO 8601 writes it
 * @param crashes what crossed when replicas died
 * @param turnovers what crossed while the stake changed hands
 * @param realPath what real nodes did between real chains; empty until that was measured
 */
public record BenchReport(
    String machine,
    String measuredAt,
    List<Answer> answers,
    List<Course> crashes,
    List<Course> turnovers,
    Optional<RealPath> realPath) {

  /** Runs are compared by these names, which stored runs of 0.1.0 spell differently. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "nobody lies", "all honest",
          "a third lies about what it holds", "a third sends false acknowledgements");

  /**
   * A burst of transfers in both directions.
   *
   * @param transfersASecond that the chains executed
   * @param chainsAlone the same when they get the same transactions without a bridge
   * @param nodeMillis processor time of all nodes for each
   * @param gas of the destination for each
   * @param promptMillis from finality to execution of single transfers, the slowest of some dozens
   * @param harmedMillis the same while as much stake is dead as may be
   */
  public record RealPath(
      double transfersASecond,
      double chainsAlone,
      double nodeMillis,
      double gas,
      long promptMillis,
      long harmedMillis) {
    /** For a person's eye. */
    public List<String> lines() {
      return List.of(
          String.format(
              Locale.ROOT,
              "%.0f transfers a second executed; %.0f when the chains get the same transactions"
                  + " without a bridge",
              transfersASecond,
              chainsAlone),
          String.format(
              Locale.ROOT,
              "for each %.1f ms of processor time of all nodes together, and %,.0f gas",
              nodeMillis,
              gas),
          String.format(
              Locale.ROOT,
              "single ones: from final to executed in %.1f s at the most; %.1f s with a validator dead"
                  + " on each side",
              promptMillis / 1e3,
              harmedMillis / 1e3));
    }
  }

  /** The same with the real path. */
  public BenchReport with(RealPath measured) {
    return new BenchReport(machine, measuredAt, answers, crashes, turnovers, Optional.of(measured));
  }

  /**
   * What crossed while something happened.
   *
   * @param stepMillis how long each step took
   * @param messagesASecond in each step
   */
  public record Course(String contender, int stepMillis, List<Double> messagesASecond) {
    /** For a person's eye, if a third of each cluster died in the middle. */
    String crashLine() {
      int half = messagesASecond.size() / 2;
      double before = mean(messagesASecond.subList(half / 2, half));
      double after = mean(messagesASecond.subList(half + half / 2, messagesASecond.size()));
      return String.format(
          Locale.ROOT,
          "%s: %,.0f messages a second before, %,.0f later; less than half of that for %.1f s",
          contender,
          before,
          after,
          secondsBelow(after / 2, messagesASecond.subList(half, messagesASecond.size())));
    }

    /** For a person's eye, if the stake changed hands again and again. */
    String turnoverLine() {
      double mean = mean(messagesASecond);
      return String.format(
          Locale.ROOT,
          "%s: %,.0f messages a second; less than half of that for %.1f of %.1f s",
          contender,
          mean,
          secondsBelow(mean / 2, messagesASecond),
          messagesASecond.size() * stepMillis / 1e3);
    }

    private double secondsBelow(double limit, List<Double> steps) {
      return steps.stream().filter(now -> now < limit).count() * stepMillis / 1e3;
    }

    private static double mean(List<Double> values) {
      return values.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }
  }

  /**
   * Of one experiment.
   *
   * @param paper what Picsou's authors measured; empty if they did not ask
   */
  public record Answer(String title, String paper, List<Row> rows) {
    public Answer {
      title = RENAMED.getOrDefault(title, title);
    }

    /** Names of its steps. */
    List<String> steps() {
      return rows.stream().map(Row::step).distinct().toList();
    }

    /** What was measured in one of them. */
    List<Row> rowsOf(String step) {
      return rows.stream().filter(row -> row.step().equals(step)).toList();
    }
  }

  /**
   * One contender in one scene.
   *
   * @param bundles its hash and the limits of its bundles; empty in runs of 0.1.0
   * @param guarantees what whoever uses it can rely on
   * @param messagesASecond the median of all rounds, between the slowest and the fastest
   * @param megabytesASecond payload
   * @param cpuMicros of all replicas together, for each message
   * @param wireBytes that crossed for each byte of payload
   */
  public record Row(
      String step,
      String contender,
      String bundles,
      String guarantees,
      double messagesASecond,
      double slowest,
      double fastest,
      double megabytesASecond,
      double cpuMicros,
      double wireBytes) {
    public Row {
      step = RENAMED.getOrDefault(step, step);
    }
  }
}
