package dev.mallard.testnet.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.testnet.bench.cluster.BatchLog;
import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.SourceLimit;
import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.bench.report.BenchComparison;
import dev.mallard.testnet.bench.report.BenchFile;
import dev.mallard.testnet.bench.report.BenchPage;
import dev.mallard.testnet.bench.report.BenchPlots;
import dev.mallard.testnet.bench.report.BenchReport;
import dev.mallard.testnet.bench.report.BenchText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the order of measurements, the derived figures and resumption, with scripted measurements.
 */
final class BenchTest {
  private static final double FAILS = -1;

  @TempDir private Path folder;
  private final List<Double> offers = new ArrayList<>();

  static BenchPlan plan(Topic topic, Protocol... protocols) {
    return BenchPlan.full(
        new BenchPlan.Selection(
            List.of(topic), List.of(protocols), List.of(), OptionalInt.empty(), true));
  }

  private static BenchPlan quick(int bytes) {
    return BenchPlan.quick(
        List.of(bytes),
        7,
        new Network.Loopback(),
        new BenchPlan.Selection(
            List.of(),
            List.of(Protocol.PLAIN, Protocol.ALL_TO_ALL),
            List.of(),
            OptionalInt.of(3),
            true));
  }

  private static BenchPlan everything() {
    return BenchPlan.full(
        new BenchPlan.Selection(List.of(), List.of(), List.of(), OptionalInt.empty(), false));
  }

  private Path file() {
    return folder.resolve("run.json");
  }

  private Bench bench(BenchPlan plan) throws IOException {
    return new Bench(
        plan,
        10,
        new PrintWriter(Writer.nullWriter()),
        report -> BenchFile.write(report, file()),
        false);
  }

  private static Meter.Reading reading(double rate) {
    return new Meter.Reading(
        Optional.of(new MeasurementResult(rate, 1, 1, 1.25, 0)), List.of(), "options", "");
  }

  private static BenchReport.RealPath noChains(boolean includesLatency) throws IOException {
    throw new IOException("no anvil");
  }

  /**
   * Runs the benchmark with fake measurements that return the given rates in order, and interrupts
   * it when they run out. Measurements with four replicas are only warm-ups, and use none of the
   * rates.
   */
  private BenchReport run(Bench bench, double... rates) throws Exception {
    var next = Arrays.stream(rates).iterator();
    BenchReport report =
        bench.run(
            replicas ->
                (cell, offered) -> {
                  if (cell.replicas() == 4) {
                    return reading(1e9);
                  }
                  assertEquals(replicas, cell.replicas());
                  if (!next.hasNext()) {
                    throw new InterruptedException();
                  }
                  offers.add(offered);
                  double rate = next.nextDouble();
                  if (rate == FAILS) {
                    throw new IOException("out of memory");
                  }
                  return reading(rate);
                },
            BenchTest::noChains);
    assertFalse(next.hasNext());
    return report;
  }

  private static void assertPrints(BenchReport report, String expected) {
    StringWriter text = new StringWriter();
    BenchText.print(report, new PrintWriter(text));
    assertTrue(text.toString().contains(expected), text::toString);
    assertTrue(BenchPage.of(report).contains(expected), expected);
  }

  @Test
  void ratiosAreTakenWithinEachRound() throws Exception {
    BenchReport report = run(bench(quick(100)), 100, 50, 900, 300, 400, 80);
    assertPrints(report, "400 (100-900)");
    assertPrints(report, "3.00 (2.00-5.00)");
    assertEquals(report, BenchFile.read(file()));
  }

  @Test
  void aFailureIsReportedAndStaysVisibleAfterItsRetry() throws Exception {
    BenchReport failed = run(bench(quick(100)), 100, 50, 900, FAILS, 400);
    assertEquals(1, failed.failures().size());
    assertPrints(failed, "all to all, round 2: out of memory");
    assertPrints(failed, "2.00");

    BenchReport retried = run(bench(quick(100)).resume(failed), 300, 80);
    assertEquals(List.of(), retried.failures());
    assertPrints(retried, "out of memory");
    assertPrints(retried, "3.00 (2.00-5.00)");
  }

  @Test
  void aRunResumesFromEveryInterruption() throws Exception {
    double[] rates = {100, 50, 900, 300, 400, 80};
    BenchReport whole = run(bench(quick(100)), rates);
    for (int done = 1; done < rates.length; done++) {
      double[] first = Arrays.copyOf(rates, done);
      Bench interrupted = bench(quick(100));
      assertThrows(InterruptedException.class, () -> run(interrupted, first));
      assertEquals(
          whole.answers(),
          run(
                  bench(quick(100)).resume(BenchFile.read(file())),
                  Arrays.copyOfRange(rates, done, rates.length))
              .answers());
    }
  }

  @Test
  void anInterruptedRunSaysSoUntilItIsFinished() throws Exception {
    BenchPlan plan = plan(Topic.REPLICAS, Protocol.ONE_SHOT);
    Bench interrupted = bench(plan);
    assertThrows(InterruptedException.class, () -> run(interrupted, 1, 1));
    BenchReport saved = BenchFile.read(file());
    assertPrints(saved, "UNFINISHED");
    assertTrue(BenchPlots.of(saved).get("throughput").contains("UNFINISHED"));

    run(bench(plan).resume(saved), 1, 1, 1, 1);
    assertFalse(Files.readString(file()).contains("UNFINISHED"));
  }

  @Test
  void warmUpLastsUntilTheCompilerIsIdleOrItsLimit() throws Exception {
    for (int busyRuns : List.of(0, 6, 99)) {
      AtomicLong warmUps = new AtomicLong();
      bench(quick(100))
          .run(
              _ ->
                  (cell, _) -> {
                    boolean isBusy =
                        cell.replicas() == 4
                            && cell.protocol() == Protocol.PLAIN
                            && warmUps.incrementAndGet() <= busyRuns;
                    return new Meter.Reading(
                        Optional.of(new MeasurementResult(1, 1, 1, 1, isBusy ? 1 : 0)),
                        List.of(),
                        "",
                        "");
                  },
              BenchTest::noChains);
      assertEquals(Math.clamp(busyRuns + 2L, 7, 10), warmUps.get());
    }
  }

  @Test
  void aDifferentRunIsNotResumed() throws Exception {
    BenchReport saved = run(bench(quick(1_000)), 1, 1, 1, 1, 1, 1);
    Bench otherSize = bench(quick(1_500));
    assertThrows(IllegalArgumentException.class, () -> otherSize.resume(saved));
    Files.writeString(file(), Files.readString(file()).replace(" cores", "0 cores"));
    BenchReport otherMachine = BenchFile.read(file());
    Bench same = bench(quick(1_000));
    assertThrows(IllegalArgumentException.class, () -> same.resume(otherMachine));
  }

  private static BenchPlan atNineteen(Topic topic, Protocol protocol) {
    return BenchPlan.full(
        new BenchPlan.Selection(
            List.of(topic), List.of(protocol), List.of(19), OptionalInt.of(1), true));
  }

  /**
   * The fake protocol delivers any offered load up to its capacity. Under a higher load, it
   * collapses to 100 messages/s.
   */
  @ParameterizedTest
  @CsvSource({"100, 1.00, 3, 200", "120, 0.87, 4, 230", "190, 0.67, 5, 299", "500, 0.22, 6, 897"})
  void overloadFindsThePeakBeforeACollapse(
      double capacity, String share, int runs, double lastOffer) throws Exception {
    BenchPlan plan = atNineteen(Topic.OVERLOAD, Protocol.PLAIN);
    BenchReport report =
        bench(plan)
            .run(
                _ ->
                    (cell, offered) -> {
                      if (cell.replicas() == 19) {
                        offers.add(offered);
                      }
                      return reading(offered > 0 && offered <= capacity ? offered : 100);
                    },
                BenchTest::noChains);
    assertPrints(report, "2x capacity: goodput is " + share + " of the peak, with 1.25");
    assertPrints(report, "unlimited: goodput is " + share + " of the peak");
    assertEquals(runs, offers.size());
    assertEquals(lastOffer, offers.getLast(), 0.01);
    assertEquals(report.answers(), run(bench(plan).resume(report)).answers());
  }

  @Test
  void aFailedProbeGivesNoShareOfThePeak() throws Exception {
    BenchReport report = run(bench(atNineteen(Topic.OVERLOAD, Protocol.PLAIN)), 100, FAILS);
    assertEquals(1, report.failures().size());
    assertFalse(BenchPage.of(report).contains("of the peak"));
  }

  @Test
  void aFailureStandsUntilItsOwnRetryAndIsOnEveryChart() throws Exception {
    BenchReport failed = run(bench(atNineteen(Topic.OVERLOAD, Protocol.PLAIN)), FAILS);
    BenchReport other =
        run(bench(plan(Topic.REPLICAS, Protocol.ONE_SHOT)).resume(failed), 1, 1, 1, 1, 1, 1);
    assertEquals(failed.failures(), other.failures());
    assertEquals(
        4,
        BenchPlots.of(other).values().stream()
            .filter(svg -> svg.contains("FAILED measurements in this run: 1 (0"))
            .count());

    BenchReport retried =
        run(bench(atNineteen(Topic.REPLICAS, Protocol.PLAIN)).resume(other), 1, 1);
    assertEquals(List.of(), retried.failures());
    assertTrue(BenchPlots.of(retried).get("throughput").contains("1 (1 passed a retry)"));
  }

  @Test
  void onlyHeadlineFiguresAreRepeatedByDefault() {
    List<Cell> repeated =
        everything().tasks().values().stream()
            .flatMap(List::stream)
            .filter(task -> task.round() == 3)
            .map(BenchPlan.Task::cell)
            .toList();
    assertEquals(4, repeated.stream().filter(cell -> cell.load() == Load.OVERLOAD).count());
    // Seven protocols run at two cluster sizes. With 19 replicas, there are also two measurements
    // on loopback and one on rate-limited NICs.
    assertEquals(17, repeated.stream().filter(cell -> cell.load() == Load.UNLIMITED).count());
  }

  @Test
  void aWholeRunIsRenderedAndResumesWithNothingLeft() throws Exception {
    BenchPlan plan =
        BenchPlan.full(
            new BenchPlan.Selection(
                List.copyOf(EnumSet.complementOf(EnumSet.of(Topic.NIC, Topic.WAN))),
                List.of(),
                List.of(),
                OptionalInt.empty(),
                false));
    AtomicLong round = new AtomicLong();
    BenchReport report =
        new Bench(
                plan,
                0,
                new PrintWriter(Writer.nullWriter()),
                each -> assertFalse(BenchPage.of(each).contains("NaN")),
                false)
            .run(
                _ ->
                    (cell, _) ->
                        cell.kind() == Cell.Kind.THROUGHPUT
                            ? reading(100)
                            : new Meter.Reading(Optional.empty(), List.of(1.0, 2.0), "", ""),
                includesLatency ->
                    new BenchReport.RealPath(
                        (double) round.incrementAndGet(), 4, 1, 1, includesLatency ? 700 : 0, 0));
    assertPrints(report, "0.50 (0.25-0.75) of the bare");
    assertPrints(report, "at most 0.7 s");
    BenchFile.write(report, file());
    BenchReport resumed = run(bench(plan).resume(BenchFile.read(file())));
    assertEquals(report.answers(), resumed.answers());
    assertEquals(List.of(), resumed.failures());
  }

  @Test
  void aShortRunBoundsItsWarmUpsAndSaysWhatItGaveUp() throws Exception {
    BenchPlan plan =
        BenchPlan.quick(
            List.of(100, 1_000_000),
            4,
            new Network.Loopback(),
            new BenchPlan.Selection(List.of(), List.of(), List.of(), OptionalInt.empty(), false));
    AtomicLong runs = new AtomicLong();
    BenchReport report =
        bench(plan.shortened())
            .run(
                _ -> (_, _) -> reading((double) runs.incrementAndGet()),
                includesLatency ->
                    new BenchReport.RealPath(1, 2, 1, 1, includesLatency ? 700 : 0, 0));
    // Ten protocols run at two cluster sizes. Six of them, Mallard's five variants and the durable
    // baseline, also get two warm-up runs each.
    assertEquals(10 * 2 + 2 * 6, runs.get());
    assertPrints(report, "isolated transfers: not measured");
    assertPrints(report, "given up: the latency of single transfers");
    assertEquals(List.of(), plan.shortcuts());
    Bench fullLength = bench(plan);
    assertThrows(IllegalArgumentException.class, () -> fullLength.resume(report));
    assertEquals(report.answers(), run(bench(plan.shortened()).resume(report)).answers());

    StringWriter compared = new StringWriter();
    BenchReport whole = run(bench(quick(100)), 100, 50, 900, 300, 400, 80);
    BenchComparison.print(whole, report, new PrintWriter(compared));
    assertTrue(compared.toString().contains("only after: SHORTENED"), compared::toString);
  }

  @Test
  void aFailureOnRealChainsIsReported() throws Exception {
    BenchPlan plan =
        BenchPlan.full(
            new BenchPlan.Selection(
                List.of(Topic.CHAINS), List.of(), List.of(), OptionalInt.of(1), false));
    assertEquals(List.of("two real chains, round 1: no anvil"), run(bench(plan)).failures());
  }

  @Test
  void everyCellIsMeasuredOnceARoundAndReachesTheWorkerUnchanged() {
    Set<List<Object>> seen = new HashSet<>();
    everything()
        .tasks()
        .forEach((replicas, tasks) -> {
          for (BenchPlan.Task task : tasks) {
            assertEquals(replicas, task.cell().replicas());
            assertTrue(seen.add(List.of(task.cell(), task.round())), task::title);
            assertTrue(seen.contains(List.of(task.cell().unlimited(), task.round())), task::title);
            BenchWorker.Job job =
                BenchWorker.JSON.readValue(
                    BenchWorker.JSON.writeValueAsString(BenchWorker.Job.of(task.cell(), 0)),
                    BenchWorker.Job.class);
            assertEquals(
                task.cell().unlimited(),
                new Cell(job.kind(), job.protocol(), job.scenario(), Load.UNLIMITED));
          }
        });
  }

  @Test
  void limitedInterfacesShowTheShareOfTheirBound() {
    BenchPlan plan = plan(Topic.NIC, Protocol.PLAIN);
    Results results = new Results(plan, "a machine");
    results.add(plan.tasks().get(19).getFirst(), reading(3.9));
    assertPrints(results.report(), "0.65");
    assertEquals(5.98, new Network.Interfaces("6250KBps").boundMegabytes(), 0.01);
  }

  @Test
  void theFigureHasARatioForEveryBaselineAndSize() {
    BenchPlan plan = plan(Topic.REPLICAS);
    Results results = new Results(plan, "a machine");
    plan.tasks().values().stream()
        .flatMap(List::stream)
        .forEach(task ->
            results.add(task, reading(task.cell().protocol() == Protocol.PLAIN ? 777 : 100)));
    String svg = BenchPlots.of(results.report()).get("throughput");
    assertEquals(2 * 3 * 4, svg.lines().filter(line -> line.contains(">7.77<")).count());
    List.of(">2.5<", ">3.2<", ">6.6<", ">4.4<", ">4.9<")
        .forEach(paper -> assertTrue(svg.contains(paper), paper));
    assertFalse(svg.contains("NaN"));
  }

  @Test
  void aReportOfTheLastReleaseLoads() throws IOException {
    Files.writeString(
        file(),
        """
        {"machine": "m", "measuredAt": "t", "crashes": [], "turnovers": [],
         "realPath": {"transfersASecond": 45, "chainsAlone": 100, "nodeMillis": 1, "gas": 1,
                      "promptMillis": 1, "harmedMillis": 1},
         "answers": [{"title": "a", "paper": "", "rows": [
           {"step": "s", "contender": "all to all", "bundles": "", "guarantees": "",
            "messagesASecond": 200, "slowest": 100, "fastest": 300, "megabytesASecond": 1,
            "cpuMicros": 1, "wireBytes": 1}]}]}
        """);
    assertPrints(BenchFile.read(file()), "200 (100-300)");
    assertPrints(BenchFile.read(file()), "0.45 of the bare chains");
  }

  @Test
  void aPacedSourceAccumulatesWhatIsNotRead() {
    AtomicLong nanos = new AtomicLong(-7_000_000_000L);
    SourceLimit limit = new SourceLimit(10, nanos::get);
    BatchLog log = new BatchLog(new Batches(100, 1), limit, new KeccakAccumulator());
    assertEquals(1, log.read(99).blocks().size());
    nanos.addAndGet(2_050_000_000L);
    assertEquals(20, log.read(99).blocks().size());
    assertEquals(21, limit.end());
    assertEquals(List.of(), log.read(99).blocks());
  }

  @Test
  @Tag("long")
  void aWorkerMeasuresWithTheShippedOptionsAndReportsFailures() throws Exception {
    List<String> output = new ArrayList<>();
    try (Meter worker = new WorkerProcess(4, false, output::add)) {
      Meter.Reading reading =
          worker.measure(
              new Cell(
                  Cell.Kind.THROUGHPUT, Protocol.PLAIN, BenchScenario.of(4, 100), Load.PROBE_1),
              50_000);
      assertEquals("the shipped JVM options", reading.jvm());
      assertTrue(reading.result().orElseThrow().crossings() >= 1);
      Cell invalid =
          new Cell(Cell.Kind.THROUGHPUT, Protocol.PLAIN, BenchScenario.of(4, 1), Load.UNLIMITED);
      assertTrue(
          assertThrows(IOException.class, () -> worker.measure(invalid, 0))
              .getMessage()
              .contains("message size"));
      assertTrue(output.stream().anyMatch(line -> line.contains("Batches.java")), output::toString);
    }
  }
}
