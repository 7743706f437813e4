package dev.mallard.chain.algorand.internal.algod;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scenario on a real algod. {@link RecordedAlgod} says how to keep the responses. */
@Tag("clients")
final class AlgodRecordingTest extends AlgodScenario {
  private DevAlgod algod;
  private RecordedAlgod server;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    algod = DevAlgod.start(folder);
    algod.fund(PAYER.address(), 1_000_000_000);
    server = RecordedAlgod.record(RECORDING, algod.http());
  }

  @AfterAll
  void stop() throws IOException {
    try (DevAlgod _ = algod;
        RecordedAlgod recorder = server) {
      if (recorder != null) {
        recorder.save();
      }
    }
  }

  @Override
  RecordedAlgod server() {
    return server;
  }

  @Override
  long deploy() throws IOException {
    return SampleApp.deploy(algod, 0);
  }
}
