package dev.mallard.chain.cometbft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts a light client on the file that a release wrote through {@link ProvenBlockSample}. */
final class ReleasedProvenBlockTest {
  @ParameterizedTest
  @ValueSource(strings = "5c1ed1e79")
  void theSavedBlockReplacesAConfiguredOneThatHasExpired(String release, @TempDir Path folder)
      throws Exception {
    Files.copy(
        Path.of("src/test/fixtures", release, "proven-block"), folder.resolve("proven-block"));
    FakeSource source = ProvenBlockSample.source();
    long now = 2 * ProvenBlockSample.HEIGHT;
    LightClient client = LightClientTest.client(folder, now, 1, source, source);
    assertEquals(Optional.empty(), client.objection(source.head(now)));
  }
}
