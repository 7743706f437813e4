package dev.mallard.testnet.harness.chain;

import static dev.mallard.fixture.Waiter.waitIgnoringExceptions;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.NodeConfig;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.port.EvmPlanner;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.connect.Stages;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * An anvil chain with a given hard fork and block gas limit, with the contracts deployed and one
 * validator registered. Blocks have instant finality.
 */
public final class HardforkChain implements AutoCloseable {
  private final Path folder;
  private final List<Integer> ports = FreePorts.pick(2);
  private final Endpoint endpoint = new Endpoint("127.0.0.1", ports.getFirst());
  private final DevChain anvil;
  public final EvmNode rpc;
  public final BigInteger id;
  public WritableChain writable;

  public HardforkChain(Path temp, long id, String hardfork, long blockGas, int validatorsMax)
      throws Exception {
    this.id = BigInteger.valueOf(id);
    this.folder = Files.createDirectories(temp.resolve("chain-" + id));
    this.anvil =
        DevChain.startPlain(
            folder, id, List.of("--hardfork=" + hardfork, "--gas-limit=" + blockGas));
    this.rpc = anvil.rpc;
    try {
      this.writable = deploy(validatorsMax, false);
    } catch (Exception | AssertionError failure) {
      anvil.close();
      throw failure;
    }
  }

  private WritableChain deploy(int validatorsMax, boolean isVersion1) throws IOException {
    ChainClient client = ChainClient.connect(anvil.rpcUrl());
    Wallet admin = Wallet.open(client, 0);
    ChainFile file = ContractDeployment.predictChainFile(client, anvil.rpcUrl(), admin, List.of());
    Duration day = Duration.ofDays(1);
    RegistryRules rules =
        new RegistryRules(
            RegistryRules.StakeLocation.REGISTRY,
            BigInteger.ONE,
            validatorsMax,
            Duration.ofSeconds(10),
            day,
            Duration.ofDays(30),
            day);
    if (isVersion1) {
      ReleasedContracts.deploy(1, file, client, admin, rules, 4);
    }
    execute(
        new ContractDeployment(
                new WritableChain(file, client, admin), admin.address(), rules, Safeguards.DEFAULT)
            .transactionPlan());
    BridgeKey key = validatorKey();
    rpc.order("anvil_setBalance", key.address().toHex(), "0x3635c9adc5dea00000");
    execute(
        new Registration(file.registry(), admin, key.address())
            .planJoin(key, endpoint, BigInteger.TEN));
    WritableChain deployed = new WritableChain(file, client, admin);
    execute(FirstEpoch.read(deployed, Set.of()).plan());
    return deployed;
  }

  public BridgeKey validatorKey() throws IOException {
    return new NodeFolder(folder, new SecureRandom()).makeKey(SignatureSchemes.fastest(), 1 << 12);
  }

  /** Redeploys with the contracts of the first release. */
  public void useVersion1() throws IOException {
    writable.chain().close();
    writable = deploy(100, true);
  }

  /**
   * Connects this chain and the given one in both directions. Each sends its connection
   * transactions in turn, until neither has any left to send.
   */
  public void connect(HardforkChain other) throws IOException {
    while (!connection(other).steps().isEmpty() || !other.connection(this).steps().isEmpty()) {
      execute(connection(other));
      execute(other.connection(this));
    }
  }

  /**
   * Returns this chain's transactions for the next stage of its connection to {@code other}. The
   * plan is empty if this chain has finished, or must wait for {@code other}.
   */
  public Plan connection(HardforkChain other) throws IOException {
    return Stages.planNext(EvmPlanner.of(writable), EvmPlanner.of(other.writable), BigInteger.ZERO)
        .remaining();
  }

  public ChainConnector connector() {
    ChainFile file = writable.file();
    return new EvmConnector(
        new EvmOptions(
            file.id(),
            List.of(anvil.rpcUrl()),
            Optional.empty(),
            file.outbox(),
            file.inbox(),
            file.registry(),
            Optional.empty(),
            0,
            Duration.ofHours(1),
            RpcLimits.DEFAULT,
            FeeOptions.DEFAULT),
        FinalityProof.NODE_IS_TRUSTED,
        new KeccakAccumulator(),
        new CredentialsSigner(Wallet.testCredentials(0)),
        InstantSource.system());
  }

  public NodeConfig nodeConfig(HardforkChain other) throws IOException {
    NodeFolder home = new NodeFolder(folder, new SecureRandom());
    home.writeChain(writable.file());
    home.writeChain(other.writable.file());
    home.writeConfig(
        NodeFolder.configOf(
            writable.file(),
            List.of(other.writable.file()),
            folder.resolve("data"),
            endpoint,
            "127.0.0.1",
            ports.getLast()));
    return ValidatorNode.readConfig(home.config(), Map.of());
  }

  public Outbox outbox() {
    return writable.chain().load(Outbox::load, writable.file().outbox().toHex());
  }

  public Inbox inbox() {
    return writable.chain().load(Inbox::load, writable.file().inbox().toHex());
  }

  public TokenBridge bridge() {
    return writable.chain().load(TokenBridge::load, writable.file().bridge().toHex());
  }

  public static void execute(Plan plan) throws IOException {
    Unrecorded.run(plan.remaining());
  }

  public static void await(String description, Callable<Boolean> condition) {
    waitIgnoringExceptions(
        Duration.ofMinutes(2), Duration.ofMillis(50), () -> description, condition);
  }

  @Override
  public void close() {
    writable.chain().close();
    anvil.close();
  }
}
