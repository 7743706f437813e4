package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.testnet.bench.report.BenchFile;
import dev.mallard.testnet.sim.plan.PlanFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the files that a release's simulator and benchmark have saved, and writes them again. */
final class ReleasedToolFilesTest {
  private static final JsonMapper JSON = JsonMapper.shared();

  @ParameterizedTest
  @ValueSource(strings = "5c1ed1e79")
  void aSavedPlanIsReadInFull(String release) throws Exception {
    String saved = Files.readString(Path.of("src/test/fixtures", release, "plan.json"));
    JsonNode expected = JSON.readTree(saved);
    // The simulator has no nodes of older releases.
    expected.withObjectProperty("wire").remove("releasedEvery");
    assertEquals(expected, JSON.readTree(PlanFile.write(PlanFile.read(saved))));
  }

  @ParameterizedTest
  @ValueSource(strings = "5c1ed1e79")
  void aBenchmarkReportIsReadInFull(String release, @TempDir Path folder) throws Exception {
    Path saved = Path.of("src/test/fixtures", release, "bench.json");
    Path again = folder.resolve("bench.json");
    BenchFile.write(BenchFile.read(saved), again);
    assertEquals(JSON.readTree(saved), JSON.readTree(again));
  }
}
