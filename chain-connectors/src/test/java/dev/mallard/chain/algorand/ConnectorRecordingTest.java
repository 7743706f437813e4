package dev.mallard.chain.algorand;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.RecordedAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the scenario on a real algod. {@link ConnectorReplayTest#RECORD_COMMAND} keeps the
 * responses.
 */
@Tag("clients")
@ExtendWith(SharedAlgod.class)
final class ConnectorRecordingTest extends ConnectorScenario {
  private DevAlgod algod;
  private RecordedAlgod recorded;

  @BeforeAll
  void start(DevAlgod shared) throws IOException {
    algod = shared;
    recorded = RecordedAlgod.record(RECORDING, algod.http());
    String _ = recorded.value(ConnectorReplayTest.PROGRAMS, RecordedScenario::programsHash);
  }

  @AfterAll
  void stop() throws IOException {
    try (RecordedAlgod recorder = recorded) {
      recorder.save();
    }
  }

  @Override
  RecordedAlgod server() {
    return recorded;
  }

  @Override
  TestBridge deploy() throws IOException {
    return Deployment.deploy(algod);
  }
}
