package dev.mallard.testnet.bench.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The results of a benchmark run, as stored in a file.
 *
 * @param machine a description of the machine and the JVM
 * @param measuredAt the time of the run, in ISO 8601
 * @param answers the result of each experiment
 * @param crashes the throughput over time while replicas crashed
 * @param turnovers the throughput over time while the validator set changed
 * @param realPath the results of real nodes between real chains, from the median round, with the
 *     latencies of the first; empty unless measured
 * @param realPathRounds the results of each round on real chains
 * @param notes the conditions of the run, such as JVM options and skipped experiments
 * @param failures a description of each measurement that failed
 */
public record BenchReport(
    String machine,
    String measuredAt,
    List<ExperimentResult> answers,
    List<TimeSeries> crashes,
    List<TimeSeries> turnovers,
    Optional<RealPath> realPath,
    List<RealPath> realPathRounds,
    List<String> notes,
    List<String> failures) {

  /**
   * Maps phrases in the titles of older reports to their current wording, because runs are compared
   * by title. The keys are phrases because titles contain option values. The order of replacement
   * is unspecified, so no key may overlap another key or a replacement.
   */
  private static final Map<String, String> RENAMED =
      Map.of(
          "nobody lies", "all honest",
          "a third lies about what it holds", "a third sends false acknowledgements",
          "replicas a side", "replicas per cluster",
          "interfaces of ", "NICs limited to ",
          "far from each other:", "WAN:",
          " a pair,", " per pair,",
          "ms there and back", "ms RTT",
          " times", "x stake",
          "says ", "acks ",
          "one of four dead", "1 of 4 crashed");

  private static String currentWording(String title) {
    String current = title;
    for (Map.Entry<String, String> phrase : RENAMED.entrySet()) {
      current = current.replace(phrase.getKey(), phrase.getValue());
    }
    return current;
  }

  /**
   * The results of a burst of transfers in both directions between real chains.
   *
   * @param transfersASecond the rate at which the chains executed transfers
   * @param chainsAlone the rate of transfers when the chains get the same transactions without a
   *     bridge
   * @param nodeMillis the CPU time of all nodes for each transfer
   * @param gas the destination's gas for each transfer
   * @param promptMillis the longest time from finality to execution, among several dozen transfers
   *     that are sent one at a time; 0 if the round did not measure it
   * @param harmedMillis the same measurement as {@code promptMillis}, while one node is down on
   *     each chain that tolerates a failure
   */
  public record RealPath(
      double transfersASecond,
      double chainsAlone,
      double nodeMillis,
      double gas,
      long promptMillis,
      long harmedMillis) {
    public RealPath withLatencyOf(RealPath other) {
      return new RealPath(
          transfersASecond, chainsAlone, nodeMillis, gas, other.promptMillis, other.harmedMillis);
    }

    /** Returns the results as human-readable lines. */
    public List<String> lines() {
      return List.of(
          String.format(
              Locale.ROOT,
              "%.0f transfers/s executed; %.0f when the chains get the same transactions"
                  + " without a bridge",
              transfersASecond,
              chainsAlone),
          String.format(
              Locale.ROOT,
              "per transfer: %.1f ms of CPU time across all nodes, and %,.0f gas",
              nodeMillis,
              gas),
          promptMillis == 0
              ? "isolated transfers: not measured in this round"
              : String.format(
                  Locale.ROOT,
                  "isolated transfers: at most %.1f s from finalized to executed; %.1f s with a"
                      + " validator down on each side",
                  promptMillis / 1e3,
                  harmedMillis / 1e3));
    }
  }

  /**
   * One repetition (round) of the measurement of a {@link Row}.
   *
   * @param number the round, from 1. Ratios compare measurements of the same round
   * @param crossings how often a bundle crossed between the clusters, on average; 0 if not counted
   * @param compiling the JIT compiler's elapsed time, as a share of the measurement's
   */
  public record Round(
      int number,
      double messagesASecond,
      double cpuMicros,
      double wireBytes,
      double crossings,
      double compiling) {}

  /**
   * One contender's throughput over time.
   *
   * @param stepMillis the length of each interval
   * @param messagesASecond the throughput in each interval
   */
  public record TimeSeries(String contender, int stepMillis, List<Double> messagesASecond) {
    /**
     * Returns a one-line summary for a run in which a third of each cluster crashed halfway
     * through.
     */
    public String crashLine() {
      int half = messagesASecond.size() / 2;
      double before = mean(messagesASecond.subList(half / 2, half));
      double after = mean(messagesASecond.subList(half + half / 2, messagesASecond.size()));
      return String.format(
          Locale.ROOT,
          "%s: %,.0f messages/s before the crash, %,.0f after; below half of the latter for %.1f s",
          contender,
          before,
          after,
          secondsBelow(after / 2, messagesASecond.subList(half, messagesASecond.size())));
    }

    /** Returns a one-line summary for a run in which the validator set changed repeatedly. */
    public String turnoverLine() {
      double mean = mean(messagesASecond);
      return String.format(
          Locale.ROOT,
          "%s: %,.0f messages/s; below half of that for %.1f of %.1f s",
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
   * The result of one experiment.
   *
   * @param paper the corresponding result of the Picsou paper; empty if it has none
   */
  public record ExperimentResult(String title, String paper, List<Row> rows) {
    public ExperimentResult {
      title = currentWording(title);
    }

    /** Returns the titles of the experiment's steps (the scenarios that it measured), in order. */
    public List<String> steps() {
      return rows.stream().map(Row::step).distinct().toList();
    }

    Optional<Row> row(String step, String contender) {
      return rowsOf(step).stream().filter(row -> row.contender().equals(contender)).findFirst();
    }

    /** Returns each protocol's result in the scenario with the given title. */
    List<Row> rowsOf(String step) {
      return rows.stream().filter(row -> row.step().equals(step)).toList();
    }
  }

  /**
   * The result of one protocol (the contender) in one scenario (step) of an experiment.
   *
   * @param bundles the contender's hash function and bundle limits; empty in reports of version
   *     0.1.0
   * @param guarantees a summary of the contender's delivery guarantees
   * @param messagesASecond the median throughput of the repeated measurements; {@code slowest} and
   *     {@code fastest} are their minimum and maximum
   * @param megabytesASecond the payload throughput
   * @param cpuMicros the CPU time for each message, summed over all replicas, any Kafka brokers and
   *     the benchmark itself
   * @param wireBytes the bytes sent between the clusters for each byte of payload
   * @param boundMegabytes the most that the network interfaces allow, in MB/s; 0 if there is no
   *     bound
   * @param rounds the single measurements; empty in reports up to version 0.2.0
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
      double wireBytes,
      double boundMegabytes,
      List<Round> rounds) {
    public Row {
      step = currentWording(step);
    }
  }
}
