package dev.mallard.chain.algorand.internal.algod;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;

/** Runs the scenario on the responses that {@link AlgodRecordingTest} recorded. */
final class AlgodReplayTest extends AlgodScenario {
  private RecordedAlgod server;

  @AfterEach
  void stop() {
    server.close();
  }

  @Override
  RecordedAlgod server() throws IOException {
    server = RecordedAlgod.replay(RECORDING);
    return server;
  }

  @Override
  long deploy() {
    throw new AssertionError("a replay takes application ids from the recording");
  }
}
