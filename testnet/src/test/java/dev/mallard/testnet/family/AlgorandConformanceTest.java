package dev.mallard.testnet.family;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the conformance kit on deployments that share one algod. */
@Tag("clients")
final class AlgorandConformanceTest extends FamilyConformance {
  private @Nullable DevAlgod algod;

  @Override
  Path deploy(Path folder, long id, int account) throws IOException {
    if (algod == null) {
      algod = AlgorandSetupChain.startAlgod(folder.resolve("algod"));
    }
    AlgorandSetupChain apps = new AlgorandSetupChain(algod, folder, id, account);
    // The fixture deploys no TokenBridge, so run `mallard deploy` to add it.
    mallard(
            "deploy",
            "--rpc=" + apps.chain.file().rpc(),
            "--chain-id=" + id,
            "--out=" + apps.path,
            "--key=" + apps.key,
            "--yes")
        .succeeds();
    return apps.path;
  }

  @Test
  @Order(5)
  void noTokenIsRegisteredForAnUnconnectedChain() {
    assertThrows(IOException.class, this::requireCanRegister);
  }

  @AfterAll
  void stop() {
    if (algod != null) {
      algod.close();
    }
  }
}
