package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.testnet.harness.ReleasedContracts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the Algorand programs that this build recognizes with those that 0.3.0 shipped. */
final class AlgorandProgramsTest {
  private static final String RESOURCES = "/dev/mallard/contracts/";

  /**
   * All releases of the programs share one file of logic signatures, from which each bridge key's
   * Algorand account is derived.
   */
  @ParameterizedTest
  @CsvSource({
    "algorand-0.3.0, Outbox.arc56.json",
    "algorand-0.3.0, Inbox.arc56.json",
    "algorand-0.3.0, StakeRegistry.arc56.json",
    "algorand-0.3.0, TokenBridge.arc56.json",
    "algorand, logic-signatures.json"
  })
  void theReleasedProgramsAreKeptUnchanged(String folder, String file) throws IOException {
    try (InputStream kept = Generation.class.getResourceAsStream(RESOURCES + folder + "/" + file)) {
      assertEquals(
          ReleasedContracts.algorandFile(file),
          new String(kept.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
