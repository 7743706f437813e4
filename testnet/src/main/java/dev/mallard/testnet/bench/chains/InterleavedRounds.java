package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.process.ShutdownHook;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures several contenders in turns. A failed round is recorded, and the others continue.
 *
 * @param saver receives the results so far after each turn
 */
record InterleavedRounds(int rounds, Progress progress, Parallel.Job<PackageReport> saver) {
  PackageReport compare(
      List<String> names,
      List<String> conditions,
      Parallel.Task<Integer, Map<Figure, Double>> meter)
      throws IOException {
    List<PackageReport.Round> measured = new ArrayList<>();
    List<String> notes = new ArrayList<>(conditions);
    List<String> failures = new ArrayList<>();
    for (int turn = 0; ; turn++) {
      int round = 1 + turn / names.size();
      // The order rotates, so that a machine that slows down does not always favour one package.
      int index = (turn + round - 1) % names.size();
      String title = PackageReport.letter(index) + ", round " + round;
      progress.onStep(title + " of " + rounds + ": " + names.get(index));
      try {
        Map<Figure, Double> figures = meter.apply(index);
        measured.add(new PackageReport.Round(round, index, figures));
        if (figures.getOrDefault(Figure.SUSTAINED_COMPILER, 0.0) >= 100 * TransferLoad.SETTLED) {
          notes.add(title + ": compilation had NOT SETTLED in the last window; raise --windows");
        }
      } catch (IOException failed) {
        if (ShutdownHook.isShuttingDown()) {
          throw failed;
        }
        failures.add(title + ": " + failed.getMessage());
        progress.onStep("FAILED: " + failures.getLast());
      }
      PackageReport report =
          new PackageReport(
              names,
              PackageReport.rowsOf(measured, names.size()),
              List.copyOf(notes),
              List.copyOf(failures),
              turn + 1 == rounds * names.size());
      saver.accept(report);
      if (report.isFinished()) {
        return report;
      }
    }
  }
}
