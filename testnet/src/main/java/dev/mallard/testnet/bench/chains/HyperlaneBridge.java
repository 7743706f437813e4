package dev.mallard.testnet.bench.chains;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.toolchain.HyperlanePrograms;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.web3j.utils.Numeric;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Hyperlane bridge, with which Mallard is compared: its token contracts (warp routes) and
 * TypeScript relayer on two anvil chains. Its processes stop when the local network closes.
 */
final class HyperlaneBridge implements LoadedBridge {
  private static final int OWNER_ACCOUNT = 0;
  private static final int RELAYER_ACCOUNT = 2;
  private static final long TRANSFER_GAS = 400_000;

  private final LocalNetwork network;
  private final HyperlanePrograms programs;
  private final Path registryFile;
  private final List<Deployed> registry = new ArrayList<>();
  private final List<NetworkState.Running> relayers = new ArrayList<>();

  /**
   * The settings that the Hyperlane scripts get as their first argument. The keys are anvil's
   * publicly known test keys.
   */
  record Setup(
      String installation,
      String ownerKey,
      String relayerKey,
      String recipient,
      List<Chain> chains) {}

  record Chain(long id, String url) {}

  /** One chain's entry in the file that deploy.mjs writes. */
  record Deployed(
      String mailbox, String router, String incomingToken, String transferData, BigInteger fee) {}

  private HyperlaneBridge(LocalNetwork network, HyperlanePrograms programs) {
    this.network = network;
    this.programs = programs;
    this.registryFile = network.folder().chains().resolve("hyperlane.json");
  }

  /** Deploys the contracts, and starts the contender's relayers. */
  static HyperlaneBridge start(
      LocalNetwork network, HyperlanePrograms programs, PeerContender contender)
      throws IOException {
    HyperlaneBridge bridge = new HyperlaneBridge(network, programs);
    boolean isMultisig = contender == PeerContender.HYPERLANE_MULTISIG;
    bridge.deploy(isMultisig);
    if (isMultisig) {
      bridge.relayers.addAll(
          Parallel.map(
              List.of("0", "1"), side -> bridge.startRelayer("multisig.mjs", List.of(side))));
      return bridge;
    }
    String tag = contender == PeerContender.HYPERLANE_FINALIZED ? "finalized" : "latest";
    // A Node.js process uses only one core, so each direction gets its own relayer process.
    List<List<String>> modes =
        contender == PeerContender.HYPERLANE_SERIAL
            ? List.of(List.of("serial"))
            : List.of(List.of(tag, "0"), List.of(tag, "1"));
    bridge.relayers.addAll(Parallel.map(modes, mode -> bridge.startRelayer("relay.mjs", mode)));
    return bridge;
  }

  private void deploy(boolean isMultisig) throws IOException {
    List<String> command = command("deploy.mjs");
    if (isMultisig) {
      command.add("multisig");
    }
    ChildProcess process = network.launch("hyperlane-deploy", command);
    network.await("Hyperlane's deployment", () -> !process.isAlive());
    if (!Files.exists(registryFile)) {
      throw NetworkState.Running.of(process).startFailure("failed");
    }
    registry.addAll(
        List.of(JsonMapper.shared().readValue(Files.readString(registryFile), Deployed[].class)));
  }

  private NetworkState.Running startRelayer(String script, List<String> mode) throws IOException {
    String name = "relayer-" + String.join("-", mode);
    Path ready = registryFile.resolveSibling(name + ".ready");
    List<String> command = command(script);
    command.add(ready.toString());
    command.addAll(mode);
    ChildProcess process = network.launch(name, command);
    network.await(name + " to start", () -> Files.exists(ready) || !process.isAlive());
    if (!process.isAlive()) {
      throw NetworkState.Running.of(process).startFailure("has exited");
    }
    return NetworkState.Running.of(process);
  }

  private List<String> command(String script) {
    Setup setup =
        new Setup(
            programs.installation().toString(),
            Numeric.toHexString(Wallet.testKey(OWNER_ACCOUNT)),
            Numeric.toHexString(Wallet.testKey(RELAYER_ACCOUNT)),
            Wallet.testCredentials(NetworkPlan.USER).getAddress(),
            network.state().sides().stream()
                .map(side -> new Chain(side.chainId(), side.rpcUrl()))
                .toList());
    return new ArrayList<>(
        List.of(
            "node",
            programs.scripts().resolve(script).toString(),
            JsonMapper.shared().writeValueAsString(setup),
            registryFile.toString()));
  }

  @Override
  public TransactionTemplate transfer(Route route) {
    Deployed source = registry.get(route.from());
    return new TransactionTemplate(
        source.router(), source.fee().add(BigInteger.ONE), source.transferData(), TRANSFER_GAS);
  }

  @Override
  public String incomingToken(int side) {
    return registry.get(side).incomingToken();
  }

  @Override
  public void awaitIdle() {
    // Hyperlane sends nothing back to the source chain.
  }

  @Override
  public List<NetworkState.Running> processes() {
    return List.copyOf(relayers);
  }
}
