package dev.mallard.testnet.family;

import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.testnet.harness.SetupChain;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Runs the conformance kit on anvil. */
@Tag("system")
final class EvmConformanceTest extends FamilyConformance {
  private final List<SetupChain> started = new ArrayList<>();

  @Override
  Path deploy(Path folder, long id, int account) throws IOException {
    SetupChain chain = new SetupChain(folder, id, account);
    started.add(chain);
    mallard(chain.deployCommand()).succeeds();
    return chain.path;
  }

  @AfterAll
  void stop() {
    started.forEach(SetupChain::close);
  }
}
