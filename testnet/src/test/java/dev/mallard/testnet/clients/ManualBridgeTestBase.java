package dev.mallard.testnet.clients;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.DevChain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a {@link ManualBridge} on new chains. */
@SuppressWarnings("NullAway.Init")
abstract class ManualBridgeTestBase {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path temp;

  @AutoClose DevAlgod algod;
  ManualBridge bridge;
  FolderCli cli;

  @AutoClose private DevChain anvil;
  @AutoClose private ChainClient client;

  @BeforeEach
  void connect() throws IOException {
    algod = DevAlgod.start(Files.createDirectory(temp.resolve("algod")));
    anvil = DevChain.start(temp, AnvilSide.CHAIN.value(), 1, 2);
    client = anvil.client;
    bridge = new ManualBridge(algod, anvil, client, temp, version(), generation());
    cli = bridge.cli;
  }

  /** Returns the version of the EVM contracts. */
  ContractsVersion version() {
    return ContractsVersion.CURRENT;
  }

  /** Returns the programs on Algorand. */
  Generation generation() {
    return Generation.CURRENT;
  }

  /** Deploys another bridge between the same chains, with the current contracts and programs. */
  final ManualBridge deploySuccessor(Path folder) throws IOException {
    return new ManualBridge(algod, anvil, client, folder);
  }
}
