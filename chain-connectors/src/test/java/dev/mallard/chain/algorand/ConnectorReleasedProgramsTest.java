package dev.mallard.chain.algorand;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.RecordedAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestKey;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the scenario on a real algod, with the programs of release 0.3.0. It saves no recording. */
@Tag("clients")
@ExtendWith(SharedAlgod.class)
final class ConnectorReleasedProgramsTest extends ConnectorScenario {
  private DevAlgod algod;
  private RecordedAlgod proxy;

  @BeforeAll
  void start(DevAlgod shared) throws IOException {
    algod = shared;
    proxy = RecordedAlgod.record(RECORDING, algod.http());
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  @Override
  RecordedAlgod server() {
    return proxy;
  }

  @Override
  TestKey unfundedKey() {
    return TestKey.of("poor, with released programs");
  }

  @Override
  TestBridge deploy() throws IOException {
    return Deployment.deploy(algod, Generation.V0_3_0);
  }
}
