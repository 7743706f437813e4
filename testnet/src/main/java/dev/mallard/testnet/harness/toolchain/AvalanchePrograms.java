package dev.mallard.testnet.harness.toolchain;

import dev.mallard.testnet.harness.chain.AvalancheChain;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.Progress;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The programs of an {@link AvalancheChain}. They come from one Go module, so their builds share
 * compiled packages.
 *
 * @param node the unmodified avalanchego
 * @param plugin the unmodified subnet-evm VM behind this project's entry point
 * @param setup this project's tool that writes the nodes' folders and creates the L1
 */
public record AvalanchePrograms(Path node, Path plugin, Path setup) {
  private static final String MODULE = "avalanche";

  /**
   * Selects the implementation of encoding/json from before Go 1.27. With the new one, avalanchego
   * 1.13.5 panics at start-up, because its ids do not decode as the keys of a map.
   */
  private static final String OLD_JSON = "GOEXPERIMENT=nojsonv2";

  static final GoProgram.Recipe NODE =
      new GoProgram.Recipe(
              MODULE,
              "avalanchego",
              "3 to 10 minutes",
              "github.com/ava-labs/avalanchego/main",
              "avalanchego")
          .withEnvironment(OLD_JSON);

  static final GoProgram.Recipe PLUGIN =
      new GoProgram.Recipe(MODULE, "subnet-evm", "1 to 5 minutes", "./plugin", "subnet-evm")
          .withEnvironment(OLD_JSON);

  static final GoProgram.Recipe SETUP =
      new GoProgram.Recipe(MODULE, "the Avalanche L1 set-up tool", "about a minute")
          .withEnvironment(OLD_JSON);

  /** Returns the programs, after building any that are not cached, which takes minutes. */
  public static AvalanchePrograms ensureBuilt(Progress progress, OnStarted onStarted)
      throws IOException {
    return new AvalanchePrograms(
        GoProgram.ofCheckout(NODE).ensureBuilt(progress, onStarted),
        GoProgram.ofCheckout(PLUGIN).ensureBuilt(progress, onStarted),
        GoProgram.ofCheckout(SETUP).ensureBuilt(progress, onStarted));
  }
}
