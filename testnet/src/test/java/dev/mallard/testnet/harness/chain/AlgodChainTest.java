package dev.mallard.testnet.harness.chain;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.StartFailedException;
import org.junit.jupiter.api.Test;

final class AlgodChainTest {
  @Test
  void aMissingProgramIsNamedWithItsSource() {
    String message = refusal(new CommandResult(false, "No such file or directory"));
    assertTrue(message.contains("goal is missing"), message);
    assertTrue(message.contains("github.com/algorand/go-algorand/releases"), message);
  }

  @Test
  void onlyAnOldReleaseIsRefused() throws StartFailedException {
    AlgodChain.requireRelease(
        "goal", new CommandResult(true, "21474836480\n5.0.0.stable [rel/stable]"));
    String message = refusal(new CommandResult(true, "17179934722\n4.1.2.stable [rel/stable]"));
    assertTrue(message.contains("goal is release 4.1.2"), message);
  }

  private static String refusal(CommandResult version) {
    return assertThrows(
            StartFailedException.class, () -> AlgodChain.requireRelease("goal", version))
        .toString();
  }
}
