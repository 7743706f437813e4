package dev.mallard.testnet.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** That figures mean something; how high they are no test says. */
final class MeasurementTest {
  static Stream<Contender> contenders() {
    return Experiment.all().stream();
  }

  @ParameterizedTest
  @MethodSource("contenders")
  @Tag("system")
  void everyContenderDeliversWhatTheSourceSaid(Contender contender) throws IOException {
    Figures figures = new Measurement(contender, Scene.of(4, 1_000), 500).run();
    assertTrue(figures.messagesASecond() > 0, () -> contender.title() + " " + figures);
    assertTrue(figures.wireBytes() > 1 || contender.helpers() > 0, figures::toString);
  }

  @Test
  @Tag("system")
  void aThirdMayBeDead() throws IOException {
    Scene scene = Scene.of(4, 1_000).withThirdDead();
    Figures figures = new Measurement(MallardContender.SIGNED, scene, 2_000).run();
    assertTrue(figures.messagesASecond() > 0, figures::toString);
  }

  /** All that was said arrives, certified by whoever validates at that time. */
  @ParameterizedTest
  @EnumSource(MallardContender.class)
  @Tag("system")
  void theStakeMayChangeHands(MallardContender contender) throws IOException {
    Scene scene = Scene.of(List.of(40L, 30L, 20L, 10L), 1_000);
    List<Double> course = new Measurement(contender, scene, 1_000).runWithTurnover(10, 2);
    assertEquals(10, course.size());
    assertTrue(course.stream().anyMatch(step -> step > 0), course::toString);
  }

  @ParameterizedTest
  @EnumSource(Lie.class)
  @Tag("system")
  void aThirdMayLie(Lie lie) throws IOException {
    Scene scene = Scene.of(4, 1_000).withThirdLying(lie, 256);
    Figures figures = new Measurement(MallardContender.SIGNED, scene, 1_000).run();
    assertTrue(figures.messagesASecond() > 0, figures::toString);
  }

  @Test
  void aReportIsReadAsItWasWrittenAndComparedAndShown(@TempDir Path folder) throws IOException {
    BenchReport.Row row =
        new BenchReport.Row(
            "4 <replicas>", "mallard, plain", "nothing", 2_000, 1_900, 2_100, 0.2, 3, 1.01);
    BenchReport report =
        new BenchReport(
            "a machine",
            "2026-12-19T00:00:00Z",
            List.of(new BenchReport.Answer("a question", "Fig. 0", List.of(row))),
            List.of(new BenchReport.Course("mallard, plain", 500, List.of(10.0, 12.0, 0.0, 9.0))),
            List.of(new BenchReport.Course("mallard, plain", 500, List.of(10.0, 12.0, 0.0, 9.0))),
            Optional.of(new BenchReport.RealPath(250, 300, 2, 15_000, 1_100, 1_200)));
    Path file = folder.resolve("report.json");
    BenchFile.write(report, file);
    assertEquals(report, BenchFile.read(file));
    StringWriter compared = new StringWriter();
    BenchComparison.print(report, report, new PrintWriter(compared));
    assertTrue(compared.toString().contains("1.00x"), compared::toString);
    assertTrue(BenchPage.of(report).contains("4 &lt;replicas&gt;"));
    Files.writeString(file, Files.readString(file).replace("4 <replicas>", "nobody lies"));
    assertEquals(List.of("all honest"), BenchFile.read(file).answers().getFirst().steps());
    Files.writeString(file, "[]");
    assertThrows(IOException.class, () -> BenchFile.read(file));
  }

  @Test
  void aSinkTakesNothingButWhatTheSourceSaid() {
    Batches batches = new Batches(100);
    Sink sink = new Sink(batches);
    sink.take(2, batches.batch(2));
    assertEquals(0, sink.last());
    sink.take(1, batches.batch(1));
    sink.take(1, Bytes.EMPTY); // known already
    assertEquals(2, sink.last());
    assertEquals(2L * batches.messages(), sink.messages());
    byte[] wrong = batches.batch(3).toArray();
    wrong[wrong.length - 1]++;
    assertFalse(batches.isTrue(3, Bytes.wrap(wrong)));
    assertThrows(IllegalStateException.class, () -> sink.take(3, Bytes.wrap(wrong)));
    assertThrows(IllegalStateException.class, () -> sink.take(4, batches.batch(3)));
  }
}
