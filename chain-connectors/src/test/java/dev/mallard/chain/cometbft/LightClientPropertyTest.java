package dev.mallard.chain.cometbft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Tests that the light client can follow a chain however fast its validator set changes. */
final class LightClientPropertyTest {
  @Property(tries = 20)
  void anyBlockIsReachedHoweverFastValidatorsChange(
      @ForAll @IntRange(min = 1, max = 50) int interval,
      @ForAll @IntRange(min = 2, max = 150) int height)
      throws Exception {
    FakeSource source = FakeSource.changing(interval);
    Path emptyFolder = Files.createTempDirectory(Path.of("target"), "light-client");
    LightClient client = LightClientTest.client(emptyFolder, 300, 1, source, source);
    int rounds = 0;
    while (true) {
      try {
        assertEquals(Optional.empty(), client.objection(source.head(height)));
        return;
      } catch (ChainUnavailableException e) {
        assertTrue(e.getMessage().contains("so far"), e.getMessage());
        rounds++;
        assertTrue(rounds < 20, "no progress: " + e.getMessage());
      }
    }
  }
}
