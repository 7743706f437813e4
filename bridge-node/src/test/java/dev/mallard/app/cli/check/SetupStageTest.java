package dev.mallard.app.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.stake.RsmId;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SetupStageTest {
  @ParameterizedTest
  @CsvSource({
    "true, starting",
    "true, StakeRegistry 0x12 of chain 1 has no epoch yet",
    "true, no contract at 0x12 in the finalized block 0",
    "false, Address already in use",
    "false, connection refused"
  })
  void aNodeThatCannotStartIsPendingOnlyIfItWaits(boolean isPending, String reason) {
    RsmId chain = new RsmId(1);
    assertEquals(
        isPending, new SetupStage(true, Set.of(chain), Set.of()).explains(chain, "start", reason));
    assertFalse(SetupStage.COMPLETE.explains(chain, "start", reason));
  }
}
