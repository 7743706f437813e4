package dev.mallard.testnet.localnet.toolchain;

import dev.mallard.testnet.localnet.chain.AvalancheChain;
import dev.mallard.testnet.localnet.process.OnStarted;
import dev.mallard.testnet.localnet.process.Progress;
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

  static final GoProgram.Recipe NODE =
      new GoProgram.Recipe(
          MODULE,
          "avalanchego",
          "3 to 10 minutes",
          "github.com/ava-labs/avalanchego/main",
          "avalanchego");

  static final GoProgram.Recipe PLUGIN =
      new GoProgram.Recipe(MODULE, "subnet-evm", "1 to 5 minutes", "./plugin", "subnet-evm");

  static final GoProgram.Recipe SETUP =
      new GoProgram.Recipe(MODULE, "the Avalanche L1 set-up tool", "about a minute");

  /** Returns the programs, after building any that are not cached, which takes minutes. */
  public static AvalanchePrograms ensureBuilt(Progress progress, OnStarted onStarted)
      throws IOException {
    return new AvalanchePrograms(
        GoProgram.ofCheckout(NODE).ensureBuilt(progress, onStarted),
        GoProgram.ofCheckout(PLUGIN).ensureBuilt(progress, onStarted),
        GoProgram.ofCheckout(SETUP).ensureBuilt(progress, onStarted));
  }
}
