package dev.mallard.testnet.app;

import dev.mallard.chain.TextFile;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.Shrinker;
import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.mutants.Mutants;
import dev.mallard.testnet.sim.mutants.NamedMutant;
import dev.mallard.testnet.sim.plan.PlanException;
import dev.mallard.testnet.sim.plan.PlanFile;
import dev.mallard.testnet.sim.plan.PlanGenerator;
import dev.mallard.testnet.sim.plan.SideSpec;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.run.MutantRuns;
import dev.mallard.testnet.sim.run.RunJson;
import dev.mallard.testnet.sim.run.RunLog;
import dev.mallard.testnet.sim.run.SeedRuns;
import dev.mallard.testnet.sim.scale.ScaleReport;
import dev.mallard.testnet.sim.scale.ScaleRun;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.trace.view.TracePicture;
import dev.mallard.testnet.sim.trace.view.TraceText;
import dev.mallard.testnet.sim.trace.view.Window;
import dev.mallard.testnet.sim.world.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mallard sim}. */
@Command(
    name = "sim",
    description = {
      "Simulate two to four chains and their nodes deterministically from a seed, with"
          + " virtual time and fault injection.",
      "Every guarantee is checked after every step. Exits with 0 if all held, with 1 if one was"
          + " violated; docs/internals/SIMULATOR.md explains the output."
    })
final class SimCommand extends DevCommand {
  private static final long SEEDS_MAX = 1_000_000_000;
  private static final List<String> MODES =
      List.of("--seeds", "--seed", "--plan", "--shrink", "--mutants", "--scale");

  @ArgGroup(multiplicity = "1")
  private Mode mode = new Mode();

  @Mixin private SimOptions options = new SimOptions();

  /** The mutually exclusive modes of the command. */
  static final class Mode {
    @Option(names = "--seeds", paramLabel = "N", description = "Run N seeds.")
    private long seeds;

    @Option(names = "--seed", paramLabel = "S", description = "Run one seed.")
    private @Nullable Long seed;

    @Option(names = "--plan", paramLabel = "FILE", description = "Run a plan saved with --save.")
    private @Nullable Path plan;

    @Option(
        names = "--shrink",
        paramLabel = "S",
        description = "Find a smaller plan that fails in the same way as this seed.")
    private @Nullable Long shrink;

    @Option(
        names = "--mutants",
        description =
            "Run each mutant (a deliberate bug), and count the seeds needed to detect it.")
    private boolean mutants;

    @Option(
        names = "--scale",
        description =
            "Measure the protocol core with 4 to 1000 replicas per chain; takes several minutes.")
    private boolean scale;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    // The argument parser has ensured that exactly one mode is given.
    options.check(MODES.stream().filter(this::isGiven).findFirst().orElseThrow());
    checkWritable("--json", options.json);
    checkWritable("--svg", options.svg);
    checkWritable("--save", options.save);
    if (mode.seed != null) {
      return runPlan(generatePlan(mode.seed));
    }
    if (mode.plan != null) {
      return runPlan(readPlan(mode.plan));
    }
    if (mode.shrink != null) {
      return shrink(generatePlan(mode.shrink));
    }
    if (mode.mutants) {
      return runMutants();
    }
    return mode.scale ? runScale() : runSeeds();
  }

  private SimPlan generatePlan(long seed) {
    return PlanGenerator.draw(seed, tables());
  }

  private Optional<List<StakeTable>> tables() {
    return parseOrUsageError(() ->
        Optional.ofNullable(options.stakes).map(stakes -> SideSpec.parse(stakes, options.models)));
  }

  private SimPlan readPlan(Path file) {
    try {
      return PlanFile.read(TextFile.read(file));
    } catch (PlanException invalid) {
      throw usageError("--plan " + file + ": " + invalid.getMessage());
    } catch (NoSuchFileException absent) {
      throw usageError("--plan " + file + ": there is no such file; --save FILE writes one");
    } catch (TextFile.UnusableException unusable) {
      throw usageError("--plan " + file + ": " + unusable.reason() + "; --save FILE writes a plan");
    } catch (IOException unreadable) {
      throw usageError("--plan " + file + ": cannot be read: " + unreadable.getMessage());
    }
  }

  private Mutant mutant() {
    String name = options.mutant;
    if (name == null) {
      return Mutant.NONE;
    }
    return Mutants.all().stream()
        .filter(named -> named.name().equals(name))
        .findFirst()
        .map(NamedMutant::mutant)
        .orElseThrow(() ->
            usageError(
                "--mutant: unknown mutant '"
                    + name
                    + "'; available: "
                    + String.join(", ", Mutants.all().stream().map(NamedMutant::name).toList())));
  }

  private int runSeeds() throws IOException, InterruptedException {
    long count = mode.seeds;
    require(
        count >= 1 && count <= SEEDS_MAX, "--seeds is " + count + ", must be 1 to " + SEEDS_MAX);
    require(
        options.from <= Long.MAX_VALUE - count,
        "--from is " + options.from + ", must leave room for " + count + " seeds below 2^63");
    Optional<List<StakeTable>> tables = tables();
    SeedRuns.Report report =
        new SeedRuns(seed -> PlanGenerator.draw(seed, tables), new RunLog(out()))
            .run(options.from, count, options.jobs);
    long last = report.from() + report.count() - 1;
    println(
        String.format(
            Locale.ROOT,
            "%,d seeds (%d to %d), %,d bundles, %,d events; %.1f ms of CPU per seed, %,.0f events"
                + " per CPU second; %.1f s",
            report.count(),
            report.from(),
            last,
            report.bundles(),
            report.events(),
            (double) report.cpuMillis() / report.count(),
            1000.0 * report.events() / Math.max(1, report.cpuMillis()),
            report.wallMillis() / 1000.0));
    println(unexercised(report));
    report.failures().stream()
        .findFirst()
        .ifPresent(first ->
            println(
                report.failures().size()
                    + " failed; see the first with ./mallard sim --seed "
                    + first.seed()
                    + " --trace"));
    write(RunJson.of(report));
    return exitCode(report.failures().isEmpty());
  }

  private static String unexercised(SeedRuns.Report report) {
    List<String> uncovered =
        List.of(Clause.values()).stream()
            .filter(clause -> report.coverage().of(clause) == 0)
            .map(Clause::tag)
            .toList();
    return uncovered.isEmpty()
        ? "all " + Clause.values().length + " clauses were exercised"
        : "never exercised: " + String.join(", ", uncovered);
  }

  private int runPlan(SimPlan plan) throws IOException {
    boolean isTraced = options.isTracePrinted() || options.svg != null;
    Simulation.Result result = Simulation.run(plan, mutant(), isTraced);
    TraceText.Detail detail =
        options.isFullTrace() ? TraceText.Detail.ALL : TraceText.Detail.FOLDED;
    if (options.isTracePrinted()) {
      out().print(TraceText.of(result, detail));
      out().flush();
    } else {
      println(
          result.violation().map(v -> String.valueOf(v.getMessage())).orElse("all guarantees held")
              + "; "
              + result.bundles()
              + " bundles, "
              + result.events()
              + " events, "
              + result.endMillis()
              + " ms of virtual time, digest "
              + Long.toHexString(result.digest()));
    }
    if (options.svg != null) {
      Window window = new Window(options.fromMillis, options.toMillis);
      Files.writeString(options.svg, TracePicture.of(result, window));
      println("picture written to " + options.svg);
    }
    save(plan);
    return exitCode(result.violation().isEmpty());
  }

  private int shrink(SimPlan plan) throws IOException {
    Optional<Shrinker.Shrunk> shrunk =
        Shrinker.of(mutant(), options.runs, this::println).shrink(plan);
    if (shrunk.isEmpty()) {
      println("seed " + plan.seed() + " violates no guarantee: there is nothing to shrink");
      return ExitCode.OK;
    }
    SimPlan small = shrunk.get().plan();
    println("");
    println(small.describe());
    println(String.valueOf(shrunk.get().violation().getMessage()));
    save(small);
    return ExitCode.FAILED;
  }

  private int runMutants() throws IOException, InterruptedException {
    List<MutantRuns.SearchResult> searches =
        new MutantRuns(PlanGenerator::draw, new RunLog(out()))
            .run(Mutants.all(), options.runs, options.jobs);
    long found = searches.stream().filter(c -> c.violation().isPresent()).count();
    println(
        found
            + " of "
            + searches.size()
            + " mutants were found; median "
            + MutantRuns.median(searches)
            + " seeds");
    write(RunJson.of(searches));
    return exitCode(found == searches.size());
  }

  private int runScale() throws IOException {
    ScaleReport report = ScaleRun.run(parseOrUsageError(options::scale), err());
    out().print(report.toText());
    out().flush();

    write(report.toJson());
    return ExitCode.OK;
  }

  private void write(String json) throws IOException {
    if (options.json != null) {
      Files.writeString(options.json, json);
      println("written to " + options.json);
    }
  }

  private void save(SimPlan plan) throws IOException {
    if (options.save != null) {
      Files.writeString(options.save, PlanFile.write(plan));
      println(
          "plan written to "
              + options.save
              + "; run it with ./mallard sim --plan "
              + options.save
              + (options.mutant == null ? "" : " --mutant " + options.mutant));
    }
  }
}
