package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("compute")
class SimCommandTest {

  @Test
  void passingSeedsExitWithZeroAndPrintASummary(@TempDir Path folder) throws Exception {
    Path json = folder.resolve("runs.json");
    assertContains(
        mallard("sim", "--seeds", "3", "--from", "5", "--json", json).expect(0).out(),
        "3 seeds (5 to 7)");
    assertTrue(Files.readString(json).contains("\"failed\" : 0"));
  }

  @Test
  void mutantExitsWithOneAndPrintsItsTrace(@TempDir Path folder) throws Exception {
    Path svg = folder.resolve("run.svg");
    assertContains(
        mallard("sim", "--seed", "1", "--mutant", "ack-before-fsync", "--trace", "--svg", svg)
            .expect(1)
            .out(),
        "G-3");
    assertTrue(Files.readString(svg).startsWith("<svg"));
  }

  @Test
  void aSavedPlanRunsAgain(@TempDir Path folder) {
    Path plan = folder.resolve("seed-1.plan");
    mallard("sim", "--seed", "1", "--save", plan).expect(0);
    mallard("sim", "--plan", plan).expect(0);
  }

  @Test
  void aScaleRunTakesItsSizesAndLength() {
    String table = mallard("sim --scale --replicas 2 --transfers 3").succeeds().out();
    assertContains(table, "held p99");
    assertEquals(3, table.lines().count(), "a header, and rows for equal and Zipf stake");
    mallard("sim", "--scale", "--transfers", "0").isUsageError("0 transfers, must be 3 to 10000");
  }

  @Test
  void anOptionOfAnotherModeIsRefusedAndNotIgnored(@TempDir Path folder) {
    mallard("sim", "--seeds", "2", "--mutant", "ack-before-fsync")
        .isUsageError("--mutant has no effect with --seeds");
    mallard("sim", "--seed", "1", "--jobs", "2").isUsageError();
    mallard("sim", "--seeds", "1", "--models", "cft/cft").isUsageError();
    mallard("sim", "--seed", "1", "--from-ms", "100").isUsageError();
    mallard("sim", "--plan", folder.resolve("absent.plan").toString())
        .isUsageError("there is no such file");
    mallard("sim", "--seed", "1", "--svg", folder.resolve("no/x.svg").toString())
        .isUsageError("create it first");
    mallard("sim", "--seeds", "99999999999").isUsageError();
  }

  @Test
  void unsoundValidatorSetIsRejectedWithItsNumbers() {
    mallard("sim", "--seeds", "1", "--stakes", "1,1,1/4", "--models", "1:1/bft")
        .isUsageError("2u + r + 1 = 4", "got 3");
  }

  @Test
  void badInputIsOneMessageThatNamesTheValue() {
    mallard("sim").isUsageError();
    mallard("sim", "--seeds", "0").isUsageError("--seeds is 0");
    mallard("sim", "--seeds", "5", "--bogus").isUsageError();
    mallard("sim", "--seeds", "5", "--jobs", "0").isUsageError();
    mallard("sim", "--seed", "1", "--mutant", "no-such").isUsageError("quack-at-u");
    mallard("sim", "--seed", "1", "--stakes", "1,".repeat(31) + "1/1").isUsageError("32 replicas");
  }

  @Test
  void unusableFileIsRejectedBeforeTheRun(@TempDir Path folder) throws Exception {
    mallard("sim", "--plan", folder).isUsageError();
    mallard("sim", "--seeds", "5", "--json", folder).isUsageError();
    mallard("demo", "--json", folder).isUsageError();
    Path binary = Files.write(folder.resolve("binary.plan"), new byte[] {(byte) 0xff, 0, 1});
    mallard("sim", "--plan", binary).isUsageError("binary.plan: is not UTF-8 text");
  }

  @Test
  void numbersBeyondTheirBoundsAreRefused() {
    mallard("sim", "--seeds", "5", "--from", Long.toString(Long.MAX_VALUE - 1))
        .isUsageError("--from is 9223372036854775806");
    mallard("sim", "--mutants", "--runs", "0").isUsageError();
    mallard("sim", "--shrink", "1", "--runs", "-5").isUsageError();
  }
}
