package dev.mallard.chain.algorand;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.algod.RecordedAlgod;
import dev.mallard.chain.algorand.internal.algod.Recording;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/**
 * Runs the scenario on the responses that {@link ConnectorRecordingTest} recorded from a real
 * algod. It fails if Algorand's programs have changed since. To record again, put {@code algod} and
 * {@code goal} on the {@code PATH}, and run {@link #RECORD_COMMAND}.
 */
final class ConnectorReplayTest extends ConnectorScenario {
  static final String PROGRAMS = "programs";
  static final String RECORD_COMMAND =
      "./mvnw test -Pclients -pl chain-connectors -am -Dmallard.record=true"
          + " -Dtest=ConnectorRecordingTest -Dsurefire.failIfNoSpecifiedTests=false";

  private RecordedAlgod recorded;

  @BeforeAll
  void requireTheRecordedPrograms() throws IOException {
    assertEquals(
        Recording.load(RECORDING).values().get(PROGRAMS),
        programsHash(),
        "Algorand's programs have changed since the recording. With algod and goal on the PATH, run: "
            + RECORD_COMMAND);
  }

  @AfterEach
  void stop() {
    recorded.close();
  }

  @Override
  RecordedAlgod server() throws IOException {
    recorded = RecordedAlgod.replay(RECORDING);
    return recorded;
  }

  @Override
  TestBridge deploy() {
    throw new AssertionError("a replay takes the deployment from the recording");
  }
}
