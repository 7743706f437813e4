package dev.mallard.testnet.app;

import dev.mallard.testnet.bench.chains.ChainsRound;
import dev.mallard.testnet.bench.chains.PackageBench;
import dev.mallard.testnet.bench.chains.PackageReport;
import dev.mallard.testnet.bench.chains.Part;
import dev.mallard.testnet.bench.report.BenchFile;
import dev.mallard.testnet.harness.state.StakeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code mallard bench packages}. */
@Command(
    name = "packages",
    description = {
      "Compare packages between two development chains: CPU time per transfer, throughput, and the start of nodes and commands.",
      "Each runs through its own bin/mallard, for several minutes a round. Needs Linux. Exits with 1 if a round fails."
    })
final class PackagesBenchCommand extends DevCommand {
  private static final int PACKAGES_MAX = 8;
  private static final int REPEATS_MAX = 99;
  private static final int TRANSFERS_MAX = 20_000;

  @Parameters(
      arity = "1..*",
      paramLabel = "PACKAGE",
      description = "A package's tarball or unpacked folder. Ratios are to the first.")
  private List<Path> packages = List.of();

  @Option(
      names = "--parts",
      paramLabel = "NAME",
      split = ",",
      description = "Measure only these: ${COMPLETION-CANDIDATES}.")
  private List<Part> parts = List.of(Part.values());

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description = "Interleaved rounds, 1 to 99 (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--transfers",
      paramLabel = "N",
      description =
          "Transfers each way in a burst or a window, 1 to 20000 (default: ${DEFAULT-VALUE}).")
  private int transfers = ChainsRound.TRANSFERS;

  @Option(
      names = "--windows",
      paramLabel = "N",
      defaultValue = "10",
      description =
          "The most windows of sustained load, 1 to 99; it ends sooner once compilation has settled (default: ${DEFAULT-VALUE}).")
  private int windows;

  @Option(
      names = "--stakes",
      paramLabel = "A,B,.../C,D,...",
      description = "Stakes of each chain's validators (default: ${DEFAULT-VALUE}).")
  private String stakes = StakeSpec.defaults(2);

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write the results as JSON, after every round.")
  private @Nullable Path json;

  @Override
  public Integer call() throws IOException {
    requireInRange("--rounds", rounds, 1, REPEATS_MAX);
    requireInRange("--transfers", transfers, 1, TRANSFERS_MAX);
    requireInRange("--windows", windows, 1, REPEATS_MAX);
    require(!parts.isEmpty(), "--parts needs a name");
    parseOrUsageError(() -> StakeSpec.parse(stakes, 2));
    checkWritable("--json", json);
    require(packages.size() <= PACKAGES_MAX, "name at most " + PACKAGES_MAX + " packages");
    packages.forEach(given -> require(Files.exists(given), "there is no package " + given));
    require(Files.exists(Path.of("/proc/self/stat")), "this benchmark needs Linux's /proc");
    var settings =
        new ChainsRound.Settings(
            Set.copyOf(parts), stakes, transfers, windows, /* includesLatency= */ false);
    PackageReport report =
        new PackageBench(settings, rounds, this::println, this::save).run(packages, runner());
    report.print(out());
    return exitCode(report.failures().isEmpty());
  }

  private void save(PackageReport report) throws IOException {
    if (json != null) {
      BenchFile.save(report.toJson(), json);
    }
  }
}
