package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.ReleasedContracts.versionOf;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.testnet.harness.server.CertifyingNode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A bridge between the two {@link HolderChains}, with the current contracts or those of a release.
 * It has one validator per chain, and nothing is delivered unless a test delivers it.
 */
public final class HolderBridge implements AutoCloseable {
  private static final int VALIDATOR_ACCOUNT = 5;
  public static final BridgeKey VALIDATOR = Accounts.key(VALIDATOR_ACCOUNT);
  public static final BigInteger GWEI = BigInteger.TEN.pow(9);
  private static final Duration DAY = Duration.ofDays(1);
  private static final RegistryRules RULES =
      new RegistryRules(
          RegistryRules.StakeLocation.REGISTRY,
          BigInteger.ONE,
          10,
          Duration.ofSeconds(10),
          DAY,
          DAY.multipliedBy(30),
          DAY);

  public final BridgedChain a;
  public final BridgedChain b;
  public final CertifyingNode node;
  private final HolderChains chains;

  public HolderBridge(HolderChains chains, boolean isReleased) throws Exception {
    this(chains, versionOf(isReleased ? 1 : 2), versionOf(isReleased ? 1 : 2), GWEI);
  }

  public HolderBridge(
      HolderChains chains, ContractsVersion onA, ContractsVersion onB, BigInteger weiPerGas)
      throws Exception {
    this.chains = chains;
    this.a = deploy(chains.a, onA);
    this.b = deploy(chains.b, onB);
    connect(a, b, onA, weiPerGas);
    connect(b, a, onB, weiPerGas);
    registerToken(NATIVE);
    this.node = new CertifyingNode(a, b);
  }

  private BridgedChain deploy(DevChain chain, ContractsVersion version) throws Exception {
    ChainClient client = chain.client;
    Wallet admin = Wallet.open(client, HolderChains.ADMIN);
    ChainFile file = ContractDeployment.predictChainFile(client, chain.rpcUrl(), admin, List.of());
    ReleasedContracts.deploy(version, file, client, admin, RULES, 4);
    String bridge = file.bridge().toHex();
    Path path = chains.folder.resolve(chain.id + bridge + ".toml");
    BridgedChain side = BridgedChain.on(chain, Files.writeString(path, file.toToml()));
    chain.send(
        side.outbox(), side.outbox().setWriters(file.inbox().toHex(), file.registry().toHex()));
    if (version.protectsHolders()) {
      chain.send(side.outbox(), side.outbox().setBridge(bridge));
    }
    side.join(chain.admin(), VALIDATOR, 700, BigInteger.TEN);
    chain.send(side.registry(), side.registry().activate(BigInteger.ONE, BigInteger.TEN));
    return side;
  }

  private static void connect(
      BridgedChain local, BridgedChain remote, ContractsVersion version, BigInteger weiPerGas)
      throws Exception {

    BigInteger other = remote.id;
    if (version.protectsHolders()) {
      local.send(
          local.outbox(),
          local
              .outbox()
              .open(
                  other,
                  remote.outbox().getContractAddress(),
                  remote.inbox().getContractAddress()));
    }
    byte[] set = remote.registry().tableUpdate(BigInteger.ONE).send();
    local.send(local.inbox(), local.inbox().addSource(other, set));
    local.send(
        local.outbox(),
        local
            .outbox()
            .setPrice(other, weiPerGas, local.outbox().messageGasFor(BigInteger.TWO).send()));
    local.send(
        local.bridge(), local.bridge().bindPeer(other, remote.bridge().getContractAddress()));
  }

  /** Registers a token of chain A, and its wrapped token on chain B. */
  public void registerToken(String token) throws IOException {
    chains.a.send(a.bridge(), a.bridge().registerHome(token));
    chains.b.send(
        b.bridge(),
        b.bridge().registerWrapped(chains.a.id, token, "Wrapped", "W", BigInteger.valueOf(18)));
  }

  /** Returns the paths of both chain files, each preceded by the given option. */
  public List<String> files(String option) {
    return List.of(option, a.path.toString(), option, b.path.toString());
  }

  /** Returns the arguments for a read-only command on this bridge, which needs no key. */
  public String[] readOnlyCommand(String... command) {
    return words(command, files("--chain"));
  }

  /**
   * Runs a {@code mallard} command with this bridge's chain files and the key of the test account
   * {@link HolderChains#HOLDER}.
   */
  public Result run(String line) {
    return chains.run(line, files("--chain"));
  }

  /**
   * Sends an amount from chain A through its first listed route, which must hold the native token,
   * to the holder on chain B. Returns the message id.
   */
  public String sendByRoute(BigInteger wei) throws Exception {
    String listed = a.file().applications().routes().getFirst().toHex();
    TokenRoute route = chains.a.client.load(TokenRoute::load, listed);
    String holder = Accounts.address(HolderChains.HOLDER);
    chains.a.send(
        HolderChains.OTHER,
        route,
        wei.add(route.quote(chains.b.id).send()),
        route.send(chains.b.id, holder, wei, BigInteger.ZERO, holder, BigInteger.ZERO));
    return a.lastMessageId(b);
  }

  /** Runs a command that needs no key. */
  public Result read(String line) {
    return mallard(line, files("--chain"));
  }

  /** Runs {@code mallard transfer}, asserts that it succeeds, and returns the message id. */
  public String transfer(String options) {
    return run("transfer " + options).succeeds().find("sent ([0-9-]+)");
  }

  /**
   * Runs {@code mallard deliver} for the given message, with the bundles that this fixture's {@link
   * CertifyingNode} serves.
   */
  public Result deliver(String id) {
    return run("deliver " + id + " --node " + node.url());
  }

  /** Delivers with the validator's key, so that {@code mallard price} counts the delivery. */
  public Result deliverAsValidator(String id) throws IOException {
    return chains.runWithKey(
        Accounts.keystore(chains.folder, "validator", VALIDATOR_ACCOUNT),
        "deliver " + id + " --node " + node.url(),
        files("--chain"));
  }

  @Override
  public void close() {
    node.close();
  }
}
