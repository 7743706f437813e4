package dev.mallard.testnet.bench.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SoakSamplerTest {
  @Test
  void theLiveHeapExcludesTheCollectorsFillers() throws IOException {
    String histogram =
        """
           1:         73308        9646992  [B (java.base@25.0.3)
           2:          1667        2093400  [Ljdk.internal.vm.FillerElement; (java.base@25.0.3)
        Total         74975       11740392
        """;
    assertEquals(9_646_992, SoakSampler.liveHeapBytes("node", histogram));
    assertThrows(IOException.class, () -> SoakSampler.liveHeapBytes("node", "No such process"));
  }

  @Test
  void aSampleIsSavedBeforeTheRunEnds(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("samples.csv");
    try (SoakSampler sampler = new SoakSampler(file)) {
      sampler.write("node", 7, "rss_mib", 200);
      assertTrue(Files.readString(file).endsWith(",7,node,rss_mib,200.000\n"));
    }
  }
}
