package dev.mallard.testnet.manual;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs docs/tutorials/your-own-bridge.md with two EVM chains. */
@Tag("system")
@Tag("daily")
final class OwnBridgeTutorialTest {
  @Test
  void separateOrganisationsReachATransfer(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home)
      throws IOException {
    new OwnBridgeTutorial(home).run();
  }
}
