package dev.mallard.testnet.app;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.testnet.sim.scale.ScaleOptions;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code mallard sim}, except the mode selectors such as {@code --seeds} and {@code
 * --scale}.
 */
final class SimOptions extends CommandSupport {
  private static final int JOBS_MAX = 256;
  private static final int RUNS_MAX = 1_000_000;

  @Option(
      names = "--from",
      paramLabel = "S",
      defaultValue = "1",
      description = "First seed of --seeds (default: ${DEFAULT-VALUE}).")
  long from;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      defaultValue = "2",
      description = "Threads for --seeds and --mutants (default: ${DEFAULT-VALUE}).")
  int jobs;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Also write the result of --seeds, --mutants or --scale as JSON.")
  @Nullable Path json;

  @Option(
      names = "--trace",
      description =
          "Print the trace of --seed or --plan, with routine messages summarized as counts.")
  private boolean trace;

  @Option(names = "--trace-all", description = "Print the trace with every message.")
  private boolean traceAll;

  @Option(
      names = "--svg",
      paramLabel = "FILE",
      description = "Draw the trace of --seed or --plan as an SVG diagram.")
  @Nullable Path svg;

  @Option(
      names = "--from-ms",
      paramLabel = "T",
      defaultValue = "0",
      description = "Start of the --svg diagram, in virtual milliseconds.")
  long fromMillis;

  @Option(
      names = "--to-ms",
      paramLabel = "T",
      defaultValue = "9223372036854775807",
      showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
      description = "End of the --svg diagram (default: the end of the run).")
  long toMillis;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description = "Save the plan of --seed or --shrink, for --plan.")
  @Nullable Path save;

  @Option(
      names = "--mutant",
      paramLabel = "NAME",
      description =
          "Run --seed, --plan or --shrink with this mutant (a deliberate bug); --mutants lists the"
              + " names.")
  @Nullable String mutant;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "1000",
      description =
          "Maximum seeds per mutant with --mutants, or maximum runs with --shrink (default:"
              + " ${DEFAULT-VALUE}).")
  int runs;

  @Option(
      names = "--stakes",
      paramLabel = "A,B,.../C,D,...",
      description = "Stakes of 2 to 4 chains, instead of random ones; 1 to 31 replicas per chain.")
  @Nullable String stakes;

  @Option(
      names = "--models",
      paramLabel = "M[/M...]",
      defaultValue = "bft",
      description =
          "Fault model of all chains or of each, with --stakes: bft, cft, or U:R in stake (default:"
              + " ${DEFAULT-VALUE}).")
  String models = "bft";

  @Option(
      names = "--replicas",
      paramLabel = "N",
      split = ",",
      description = "Replicas per chain for --scale (default: 4 to 1000).")
  private @Nullable List<Integer> replicas;

  @Option(
      names = "--transfers",
      paramLabel = "N",
      description = "Transfers on each chain for --scale (default: 200, fewer in large sets).")
  private @Nullable Integer transfers;

  /**
   * Returns the settings for {@code --scale}.
   *
   * @throws IllegalArgumentException if a replica or transfer count is invalid
   */
  ScaleOptions scale() {
    ScaleOptions all = ScaleOptions.defaults();
    ScaleOptions sized = replicas == null ? all : all.withSizes(replicas);
    return transfers == null ? sized : sized.withTransfers(transfers);
  }

  /**
   * Validates the options, and rejects those that the selected mode would ignore, so that the user
   * does not assume that they took effect.
   *
   * @param mode the mode's option name, such as {@code --seeds}
   */
  void check(String mode) {
    onlyWith("--from", mode, "--seeds");
    onlyWith("--jobs", mode, "--mutants", "--seeds");
    onlyWith("--json", mode, "--mutants", "--scale", "--seeds");
    onlyWith("--mutant", mode, "--plan", "--seed", "--shrink");
    onlyWith("--replicas", mode, "--scale");
    onlyWith("--runs", mode, "--mutants", "--shrink");
    onlyWith("--save", mode, "--plan", "--seed", "--shrink");
    onlyWith("--stakes", mode, "--seed", "--seeds", "--shrink");
    onlyWith("--svg", mode, "--plan", "--seed");
    onlyWith("--trace", mode, "--plan", "--seed");
    onlyWith("--trace-all", mode, "--plan", "--seed");
    onlyWith("--transfers", mode, "--scale");
    require(
        !isGiven("--models") || isGiven("--stakes"),
        "--models requires --stakes, whose fault models it sets");
    require(
        svg != null || !(isGiven("--from-ms") || isGiven("--to-ms")),
        "--from-ms and --to-ms select the time range that --svg draws; give --svg too");
    require(fromMillis >= 0, "--from-ms is " + fromMillis + ", must be 0 or more");
    require(
        toMillis > fromMillis,
        "--from-ms " + fromMillis + ", --to-ms " + toMillis + ": the end must be after the start");
    require(runs >= 1 && runs <= RUNS_MAX, "--runs is " + runs + ", must be 1 to " + RUNS_MAX);
    require(jobs >= 1 && jobs <= JOBS_MAX, "--jobs is " + jobs + ", must be 1 to " + JOBS_MAX);
  }

  private void onlyWith(String option, String mode, String... modes) {
    require(
        !isGiven(option) || List.of(modes).contains(mode),
        option + " has no effect with " + mode + "; use it with " + String.join(", ", modes));
  }

  /** Returns whether the trace is to be printed. */
  boolean isTracePrinted() {
    return trace || traceAll;
  }

  /** Returns whether the trace is to include every message. */
  boolean isFullTrace() {
    return traceAll;
  }
}
