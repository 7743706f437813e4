package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.contracts.RevertingReceiver;
import dev.mallard.contracts.TestToken;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.operations.evm.gateway.GatewayLink;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.port.EvmPlanner;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.validator.Operator;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.connect.Stages;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.web3j.abi.datatypes.Utf8String;

/**
 * Sets up a network's chains as administrators and validators would ({@code mallard deploy}, {@code
 * validator join}, {@code connect}), and deploys a test token on each.
 */
final class BridgeSetup {
  /** The number of test accounts that receive test tokens. */
  private static final int TOKEN_HOLDERS = 5;

  private static final BigInteger TOKENS_EACH = BigInteger.TEN.pow(24);
  private static final long MINT_GAS = 100_000;

  /** The price, in wei, that a message pays per unit of gas on the destination chain. */
  private static final BigInteger WEI_PER_GAS = BigInteger.valueOf(1_000_000_000);

  /**
   * Returns the registry rules of a test network, which allow small stakes and short epochs. The
   * maximum epoch age is one day, because an Anvil chain's clock starts an hour in the past, and
   * its jump to the present must not end the first epoch.
   */
  private static RegistryRules rules(RegistryRules.StakeLocation stakePlace) {
    return new RegistryRules(
        stakePlace,
        BigInteger.ONE,
        100,
        Duration.ofSeconds(10),
        Duration.ofDays(1),
        Duration.ofDays(30),
        Duration.ofSeconds(10));
  }

  private static final String NATIVE = BridgeAddress.ZERO.toHex();

  private final Progress progress;
  private final Safeguards safeguards;

  /**
   * Prepares to set up chains, without sending any transaction yet.
   *
   * @param notice the notice period before a validator set can be replaced
   */
  BridgeSetup(Progress progress, Duration notice) {
    this.safeguards = Safeguards.forTestNetwork(notice);
    this.progress = progress;
  }

  /**
   * Deploys the contracts, registers the validators and connects all chains. Returns each chain's
   * contract addresses.
   *
   * @param isHandedOver whether to hand administration to the council, the contract through which
   *     the validators vote; false if the administrator has further chains to connect
   */
  List<NetworkState.Contracts> deploy(List<Deployment> deployments, boolean isHandedOver)
      throws IOException {
    progress.onStep("deploying contracts");
    List<WritableChain> ends = Parallel.map(deployments, this::deploy);
    progress.onStep("registering validators");
    Parallel.forEach(
        deployments,
        deployment -> {
          WritableChain end = ends.get(deployments.indexOf(deployment));
          register(deployment, end);
          for (WritableChain remote : others(end, ends)) {
            execute(Stages.planOpening(EvmPlanner.of(end), new EvmDeployment(remote), WEI_PER_GAS));
          }
          deployment.chain().makeFinal();
        });
    Parallel.forEach(ends, local -> advance(local, others(local, ends)));
    List<NetworkState.Contracts> connected =
        Parallel.map(ends, here -> connect(here, others(here, ends)));
    if (isHandedOver) {
      for (WritableChain end : ends) {
        execute(CouncilClient.handOver(end));
      }
    }
    return connected;
  }

  private WritableChain deploy(Deployment deployment) throws IOException {
    ChainClient chain = deployment.client();
    Wallet admin = Wallet.open(chain, 0);
    String token =
        chain.deploy(
            admin,
            TestToken.BINARY,
            List.of(
                new Utf8String("Token of " + chain.chainId()),
                new Utf8String("T" + chain.chainId())));
    TestToken contract = chain.load(TestToken::load, token);
    long gas = chain.reprice(MINT_GAS);
    List<String> mints = new ArrayList<>();
    for (int account = 1; account <= TOKEN_HOLDERS; account++) {
      String owner = Wallet.testCredentials(account).getAddress();
      String mint = contract.mint(owner, TOKENS_EACH).encodeFunctionCall();
      mints.add(chain.send(admin, token, BigInteger.ZERO, mint, gas));
    }
    for (String mint : mints) {
      chain.awaitReceipt(mint);
    }
    ChainFile file =
        ContractDeployment.predictChainFile(
                chain, deployment.chain().rpcUrl(), admin, List.of(BridgeAddress.fromHex(token)))
            .with(ChainFamily.listing(chain.chainId()))
            .with(ChainFamily.profile(chain.chainId()));
    Optional<Source> source = deployment.source();
    RegistryRules rules =
        rules(
            source.isEmpty()
                ? RegistryRules.StakeLocation.REGISTRY
                : RegistryRules.StakeLocation.STAKING_MODULE);
    execute(
        new ContractDeployment(
                new WritableChain(file, chain, admin), admin.address(), rules, safeguards, source)
            .transactionPlan());
    return new WritableChain(
        GatewayContract.install(new WritableChain(file, chain, admin)), chain, admin);
  }

  private static void register(Deployment deployment, WritableChain end) throws IOException {
    for (int i = 0; i < deployment.validators().size(); i++) {
      Deployment.Member validator = deployment.validators().get(i);
      ValidatorKeys keys = validator.keys();
      Operator owner = deployment.operator(i, end.file().registry(), end.wallet());
      execute(
          new Registration(end.file().registry(), owner, keys.bridge().address())
              .planJoin(keys.bridge(), validator.endpoint(), validator.stake()));
    }
    execute(FirstEpoch.read(end, Set.of()).plan());
  }

  private static List<WritableChain> others(WritableChain local, List<WritableChain> ends) {
    return ends.stream().filter(end -> !end.equals(local)).toList();
  }

  /**
   * For each other chain, executes on {@code local} the next stage of the connection to that chain,
   * such as registering its validator set.
   */
  private static void advance(WritableChain local, List<WritableChain> others) throws IOException {
    for (WritableChain remote : others) {
      execute(Stages.planNext(EvmPlanner.of(local), EvmPlanner.of(remote), WEI_PER_GAS));
    }
  }

  private static NetworkState.Contracts connect(WritableChain local, List<WritableChain> others)
      throws IOException {
    Map<Long, NetworkState.Wrapped> wrapped = new HashMap<>();
    for (WritableChain remote : others) {
      advance(local, List.of(remote));
      if (!Stages.isConnected(new EvmDeployment(local), new EvmDeployment(remote))) {
        throw new IOException(
            "chain " + local.file().id() + " could not connect chain " + remote.file().id());
      }
      for (Plan link :
          GatewayLink.check(new EvmDeployment(local), new EvmDeployment(remote))
              .planLinks(List.of(local))) {
        execute(link);
      }
      wrapped.put(
          remote.file().id().value(),
          new NetworkState.Wrapped(
              bridged(local, remote, NATIVE),
              bridged(local, remote, remote.file().tokens().getFirst().toHex())));
    }
    ChainClient chain = local.chain();
    ChainFile file = local.file();
    String reverting = chain.deploy(local.wallet(), RevertingReceiver.BINARY, List.of());
    return new NetworkState.Contracts(
        file.outbox().toHex(),
        file.inbox().toHex(),
        file.registry().toHex(),
        file.bridge().toHex(),
        file.tokens().getFirst().toHex(),
        wrapped,
        reverting,
        file.deploymentBlock(),
        file.gateway().map(BridgeAddress::toHex));
  }

  private static String bridged(WritableChain local, WritableChain remote, String token)
      throws IOException {
    return callView(local.bridge().bridged(remote.number(), token));
  }

  /** Executes the plan's transactions, skipping those whose effect is already on the chain. */
  private static void execute(Plan plan) throws IOException {
    Unrecorded.run(plan.remaining());
  }
}
