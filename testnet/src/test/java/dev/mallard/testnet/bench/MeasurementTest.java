package dev.mallard.testnet.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.cluster.FalseAck;
import dev.mallard.testnet.bench.cluster.Sink;
import dev.mallard.testnet.bench.contender.KafkaContender;
import dev.mallard.testnet.bench.contender.MallardContender;
import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.bench.report.BenchComparison;
import dev.mallard.testnet.bench.report.BenchFile;
import dev.mallard.testnet.bench.report.BenchPage;
import dev.mallard.testnet.bench.report.BenchReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the benchmark's results are meaningful. No test asserts a level of performance. */
final class MeasurementTest {
  static Stream<Contender> contenders() {
    return Stream.of(Protocol.values())
        .map(Protocol::contender)
        .filter(Predicate.not(KafkaContender.KAFKA::equals));
  }

  @ParameterizedTest
  @MethodSource("contenders")
  @Tag("system")
  @Tag("daily")
  void everyContenderDeliversTheSourceMessages(Contender contender) throws IOException {
    MeasurementResult figures = new Measurement(contender, BenchScenario.of(4, 1_000), 500).run();
    assertTrue(figures.messagesPerSecond() > 0, () -> contender.title() + " " + figures);
    assertTrue(
        figures.crossings() >= 1 || contender.helpers() > 0 || !contender.isLossless(),
        figures::toString);
    assertTrue(figures.wireBytes() > 1 || contender.helpers() > 0, figures::toString);
  }

  @Test
  @Tag("long")
  void kafkaDeliversTheSourceMessages() throws IOException {
    everyContenderDeliversTheSourceMessages(KafkaContender.KAFKA);
  }

  @Test
  @Tag("system")
  @Tag("daily")
  void deliversWithAThirdCrashed() throws IOException {
    BenchScenario scenario = BenchScenario.of(4, 1_000).withThirdCrashed();
    MeasurementResult figures = new Measurement(MallardContender.SIGNED, scenario, 2_000).run();
    assertTrue(figures.messagesPerSecond() > 0, figures::toString);
  }

  /** All messages arrive, each certified by the validator set of its epoch. */
  @ParameterizedTest
  @EnumSource(MallardContender.class)
  @Tag("system")
  @Tag("daily")
  void deliversAcrossValidatorSetChanges(MallardContender contender) throws IOException {
    BenchScenario scenario = BenchScenario.of(List.of(40L, 30L, 20L, 10L), 1_000);
    List<Double> series = new Measurement(contender, scenario, 1_000).runWithTurnover(10, 2);
    assertEquals(10, series.size());
    assertTrue(series.stream().anyMatch(step -> step > 0), series::toString);
  }

  @ParameterizedTest
  @EnumSource(FalseAck.class)
  @Tag("system")
  @Tag("daily")
  void deliversWithAThirdByzantine(FalseAck falseAck) throws IOException {
    BenchScenario scenario = BenchScenario.of(4, 1_000).withThirdByzantine(falseAck, 256);
    MeasurementResult figures = new Measurement(MallardContender.SIGNED, scenario, 1_000).run();
    assertTrue(figures.messagesPerSecond() > 0, figures::toString);
  }

  @Test
  void aReportRoundTripsAndIsComparedAndRendered(@TempDir Path folder) throws IOException {
    BenchReport.Row row =
        new BenchReport.Row(
            "4 <replicas>",
            "mallard, plain",
            "a hash",
            "nothing",
            2_000,
            1_900,
            2_100,
            0.2,
            3,
            1.01,
            0,
            List.of());
    BenchReport report =
        new BenchReport(
            "a machine",
            "2026-12-19T00:00:00Z",
            List.of(new BenchReport.ExperimentResult("a question", "Fig. 0", List.of(row))),
            List.of(
                new BenchReport.TimeSeries("mallard, plain", 500, List.of(10.0, 12.0, 0.0, 9.0))),
            List.of(
                new BenchReport.TimeSeries("mallard, plain", 500, List.of(10.0, 12.0, 0.0, 9.0))),
            Optional.of(new BenchReport.RealPath(250, 300, 2, 15_000, 1_100, 1_200)),
            List.of(),
            List.of(),
            List.of());
    Path file = folder.resolve("report.json");
    BenchFile.write(report, file);
    assertEquals(report, BenchFile.read(file));
    StringWriter compared = new StringWriter();
    BenchComparison.print(report, report, new PrintWriter(compared));
    assertTrue(compared.toString().contains("1.00x"), compared::toString);
    assertTrue(BenchPage.of(report).contains("4 &lt;replicas&gt;"));
    Files.writeString(file, Files.readString(file).replace("4 <replicas>", "nobody lies"));
    assertEquals(List.of("all honest"), BenchFile.read(file).answers().getFirst().steps());
    assertTrue(BenchPage.of(report).contains("a hash; nothing"));
    Files.writeString(file, Files.readString(file).replace("\"bundles\" : \"a hash\",", ""));
    assertEquals("", BenchFile.read(file).answers().getFirst().rows().getFirst().bundles());

    Files.writeString(file, "[]");
    assertThrows(IOException.class, () -> BenchFile.read(file));
  }

  @Test
  void titlesOfOlderReportsMatchTheCurrentExperiments() {
    List<String> current = Experiment.full().stream().map(Experiment::title).toList();
    for (String old :
        List.of(
            "4 replicas a side, over loopback",
            "large messages, interfaces of 50mbit",
            "far from each other: 1.7mbit a pair, 133 ms there and back, messages of 10 kB",
            "a third lies about what it holds")) {
      assertTrue(current.contains(titleInReport(old)), old);
    }
    current.forEach(title -> assertEquals(title, titleInReport(title)));
    assertEquals(
        Experiment.quick(List.of(100), 7, new Network.Interfaces("9mbit")).getFirst().title(),
        titleInReport("7 replicas a side, interfaces of 9mbit"));
  }

  @Test
  void stepsOfOlderReportsMatchTheCurrentExperiments() {
    List<String> current =
        Experiment.full().stream()
            .flatMap(experiment -> experiment.steps().stream())
            .map(Experiment.Step::title)
            .toList();
    for (String old :
        List.of("64 times", "says too much, phi-lists of 16", "one of four dead, 1 MB")) {
      assertTrue(current.contains(stepInReport(old)), old);
    }
    current.forEach(step -> assertEquals(step, stepInReport(step)));
  }

  private static String titleInReport(String title) {
    return new BenchReport.ExperimentResult(title, "", List.of()).title();
  }

  private static String stepInReport(String step) {
    return new BenchReport.Row(step, "", "", "", 1, 1, 1, 1, 1, 1, 0, List.of()).step();
  }

  @Test
  void progressHasEscapeCodesOnlyOnATerminal() throws IOException {
    BenchPlan plan = BenchTest.plan(Topic.SIZES, Protocol.PLAIN);
    StringWriter log = new StringWriter();
    StringWriter terminal = new StringWriter();
    for (String line : List.of("a step", "")) {
      new Bench(plan, 0, new PrintWriter(log), report -> {}, false).showProgress(line);
      new Bench(plan, 0, new PrintWriter(terminal), report -> {}, true).showProgress(line);
    }

    assertEquals("a step" + System.lineSeparator(), log.toString());
    assertEquals("\ra step\u001b[K\r\u001b[K", terminal.toString());
  }

  @ParameterizedTest
  @CsvSource({"100, 64, 7872", "1000, 59, 7257", "1000000, 8, 8"})
  void aValidatorsBatchIsOneFullBundle(int messageBytes, int entries, long messagesOf123) {
    Batches batches = MallardContender.VALIDATOR.batches(messageBytes);
    List<OutboxEntry> two = Stream.of(2, 3).flatMap(n -> batches.entries(n).stream()).toList();
    byte[] body = EntriesCodec.encode(batches.entries(2)).encoded().toArray();

    assertEquals(entries, BundleLimits.V1.cut(two, 0));
    assertEquals(3L * entries, two.getLast().index());
    assertEquals(messagesOf123, batches.messagesUpTo(123));
    assertTrue(batches.matches(2, Bytes.wrap(body), ByteBuffer.wrap(batches.batch(1).toArray())));
    assertFalse(batches.matches(3, Bytes.wrap(body), ByteBuffer.wrap(batches.batch(1).toArray())));
    body[body.length - 1]++;
    assertFalse(batches.matches(2, Bytes.wrap(body), ByteBuffer.wrap(batches.batch(1).toArray())));
  }

  @Test
  void aSinkAcceptsOnlyTheSourceBytes() {
    Batches batches = new Batches(100);
    Sink sink = new Sink(batches);
    sink.accept(2, batches.batch(2));
    assertEquals(0, sink.last());
    sink.accept(1, batches.batch(1));
    sink.accept(1, Bytes.EMPTY); // A duplicate is ignored without being verified.
    assertEquals(2, sink.last());
    assertEquals(2L * batches.messages(), sink.messages());
    byte[] wrong = batches.batch(3).toArray();
    wrong[wrong.length - 1]++;
    assertFalse(batches.matches(3, Bytes.wrap(wrong), ByteBuffer.wrap(batches.batch(1).toArray())));
    assertThrows(IllegalStateException.class, () -> sink.accept(3, Bytes.wrap(wrong)));
    assertThrows(IllegalStateException.class, () -> sink.accept(4, batches.batch(3)));
  }
}
