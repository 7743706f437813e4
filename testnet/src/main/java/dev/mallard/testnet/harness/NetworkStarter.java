package dev.mallard.testnet.harness;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.chain.AnvilChain;
import dev.mallard.testnet.harness.chain.AvalancheChain;
import dev.mallard.testnet.harness.chain.BesuChain;
import dev.mallard.testnet.harness.chain.BftChain;
import dev.mallard.testnet.harness.chain.CometChain;
import dev.mallard.testnet.harness.chain.ContractChain;
import dev.mallard.testnet.harness.chain.EtcdChain;
import dev.mallard.testnet.harness.chain.EthChain;
import dev.mallard.testnet.harness.chain.LocalChain;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.NodeFiles;
import dev.mallard.testnet.harness.node.NodeProgram;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.harness.state.NetworkStateFile;
import dev.mallard.testnet.harness.toolchain.AvalanchePrograms;
import dev.mallard.testnet.harness.toolchain.EthPrograms;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Starts a local network step by step. If a step fails, the processes that are already running are
 * stopped.
 */
public final class NetworkStarter {
  private final NetworkPlan plan;
  private final Progress progress;
  private final SecureRandom random = new SecureRandom();
  private final LocalNetwork network;
  private final NodeFiles files;
  private final List<LocalChain> chains = new ArrayList<>();
  private final List<List<Deployment.Member>> validators = new ArrayList<>();

  private NetworkStarter(NetworkPlan plan, Progress progress) {
    this.plan = plan;
    this.progress = progress;
    this.files = new NodeFiles(plan.folder(), random);
    String stakes = plan.stakes().toString();
    this.network =
        new LocalNetwork(
            plan.folder(), new NetworkState(NetworkState.FORMAT, false, stakes, List.of()));
  }

  /**
   * Starts the whole network and waits until every node is ready.
   *
   * @param onCreated receives the network before its first process starts, so that a shutdown hook
   *     can stop it
   */
  public static LocalNetwork start(
      NetworkPlan plan, Progress progress, Consumer<LocalNetwork> onCreated) throws IOException {
    return start(plan, JavaCommand.MAIN, progress, onCreated);
  }

  /**
   * Starts a network whose nodes have another main class, such as {@link JavaCommand#INSTALLED}.
   */
  public static LocalNetwork start(
      NetworkPlan plan, String main, Progress progress, Consumer<LocalNetwork> onCreated)
      throws IOException {
    return start(plan, new NodeProgram.MainClass(main), progress, onCreated);
  }

  /** Starts a network whose nodes run the given program. This process deploys the contracts. */
  public static LocalNetwork start(
      NetworkPlan plan, NodeProgram program, Progress progress, Consumer<LocalNetwork> onCreated)
      throws IOException {
    NetworkStarter starter = new NetworkStarter(plan, progress);
    onCreated.accept(starter.network);
    try {
      starter.run(program);
      return starter.network;
    } catch (IOException | RuntimeException failure) {
      starter.network.close();
      throw failure;
    }
  }

  /**
   * Starts only the chains of a plan for a new folder. They make blocks, and have no contracts or
   * bridge nodes.
   */
  public static LocalNetwork startChains(NetworkPlan plan, Consumer<LocalNetwork> onCreated)
      throws IOException {
    LocalNetwork network = new NetworkStarter(plan, _ -> {}).network;
    onCreated.accept(network);
    try {
      plan.folder().create();
      for (LocalChain chain : new ChainStarter(plan, network, _ -> {}).run()) {
        if (chain instanceof ContractChain evm) {
          evm.startClock();
        }
      }
      return network;
    } catch (IOException | RuntimeException failure) {
      network.close();
      throw failure;
    }
  }

  private void run(NodeProgram program) throws IOException {
    if (plan.chains().contains(ChainFamily.ALGORAND)) {
      AlgodChain.requirePrograms();
    }
    if (plan.chains().contains(ChainFamily.BESU)) {
      BesuChain.requireProgram();
    }
    requireNoRunningNetwork();
    requireEmptyFolder();
    plan.folder().create();
    chains.addAll(new ChainStarter(plan, network, progress).run());
    prepareValidators();
    AlgorandSetup algorand = new AlgorandSetup(network, progress);
    Parallel.forEach(
        List.<Action>of(this::deploy, () -> algorand.deploy(plan.notice())), Action::run);
    writeUserFiles();
    writeNodeFolders();
    if (network.state().hasAlgorand()) {
      algorand.connect();
      awaitFinality();
    }
    BridgeNodeStarter nodes = new BridgeNodeStarter(network, program, progress);
    // The bridge nodes of an etcd ledger start first, because they begin its first epoch. All other
    // nodes start only after their chains have been connected.
    Map<Boolean, List<Side>> sidesByEarlyStart =
        network.state().sides().stream()
            .collect(Collectors.partitioningBy(side -> !side.hasContracts() && !side.isComet()));
    nodes.start(sidesByEarlyStart.getOrDefault(true, List.of()));
    new LedgerSetup(network).connect();
    nodes.start(sidesByEarlyStart.getOrDefault(false, List.of()));
    nodes.awaitReady();
    network.saveReady();
  }

  /**
   * Throws unless the network's folder is empty or absent, because removing the network later could
   * delete unrelated files in it.
   */
  private void requireEmptyFolder() throws IOException {
    if (!plan.folder().isAbsentOrEmpty()) {
      throw new StartFailedException(
          "the folder "
              + plan.folder().root()
              + " is not empty and holds no network; name another with --dir FOLDER, or empty it");
    }
  }

  private void requireNoRunningNetwork() throws IOException {
    Optional<NetworkState> old = NetworkStateFile.read(plan.folder());
    if (old.isEmpty()) {
      return;
    }
    if (old.get().processes().stream().anyMatch(process -> process.attach().isPresent())) {
      throw new StartFailedException(
          "a network is already running in "
              + plan.folder().root()
              + "; stop it with `mallard testnet down`, or start another with --dir FOLDER");
    }
    plan.folder().remove();
  }

  private void prepareValidators() throws IOException {
    List<Integer> ports =
        FreePorts.pick(2 * plan.stakes().chains().stream().mapToInt(List::size).sum());
    int next = 0;
    for (int number = 0; number < chains.size(); number++) {
      Side side = network.state().sides().get(number);
      List<BigInteger> stakes = plan.stakes(number);
      List<Deployment.Member> members = new ArrayList<>();
      List<ValidatorKeys> keys = ValidatorKeys.generate(stakes.size(), random);
      for (int i = 0; i < stakes.size(); i++, next += 2) {
        ValidatorKeys own = keys.get(i);
        List<Integer> ownPorts = ports.subList(next, next + 2);
        if (side.isComet()) {
          // A CometBFT chain's genesis file already lists each bridge node's key and peer port.
          own = ValidatorKeys.load(CometChain.home(side.chainNodeOf(i)));
          ownPorts = CometChain.bridgePorts(side.chainNodeOf(i));
        }
        Node node = files.plan(side, i, stakes.get(i), own, ownPorts);
        side = side.withNode(i, node);
        members.add(new Deployment.Member(own, stakes.get(i), node.endpoint()));
      }
      validators.add(members);
      network.saveSide(number, side);
    }
  }

  private void deploy() throws IOException {
    List<Deployment> deployments = new ArrayList<>();
    try {
      for (int side = 0; side < chains.size(); side++) {
        if (chains.get(side) instanceof ContractChain chain) {
          List<Deployment.Member> members = validators.get(side);
          chain.fund(members.stream().map(member -> member.keys().address()).toList());
          deployments.add(new Deployment(chain, chain.client(), members));
        }
      }
      if (deployments.isEmpty()) {
        return;
      }
      boolean isHandedOver = deployments.size() == chains.size();
      var contracts = new BridgeSetup(progress, plan.notice()).deploy(deployments, isHandedOver);
      for (int i = 0; i < deployments.size(); i++) {
        int side = chains.indexOf(deployments.get(i).chain());
        network.saveSide(side, network.state().sides().get(side).withContracts(contracts.get(i)));
        deployments.get(i).chain().startClock();
      }
    } catch (StartFailedException startFailure) {
      throw startFailure;
    } catch (IOException e) {
      String logs = "the chains' logs are in " + plan.folder().logs();
      throw new StartFailedException(
          "deploying the contracts failed: " + e.getMessage() + "; " + logs, e);
    } finally {
      deployments.forEach(deployment -> deployment.client().close());
    }
  }

  /**
   * Waits until all blocks are final, because bridge nodes read from final blocks which chains are
   * connected to their own.
   */
  private void awaitFinality() throws IOException {
    for (LocalChain chain : chains) {
      if (chain instanceof ContractChain evm) {
        evm.makeFinal();
      }
    }
  }

  private void writeNodeFolders() throws IOException {
    List<Side> sides = network.state().sides();
    progress.onStep(
        "writing keys and configuration of " + network.state().nodes().size() + " nodes");
    for (Side side : sides) {
      List<Side> others = sides.stream().filter(other -> !other.equals(side)).toList();
      Parallel.forEach(
          side.nodes(),
          node -> {
            ValidatorKeys keys = validators.get(sides.indexOf(side)).get(node.index()).keys();
            if (side.hasContracts() || side.isComet()) {
              files.write(side, others, node, keys, node.index());
            } else {
              files.write(side, others, node, keys, plan.ledgers().protection());
            }
            Files.writeString(
                Path.of(node.config()), plan.nodeSettings(), StandardOpenOption.APPEND);
          });
    }
  }

  /** Writes the files that user commands need: the chain files and the key of a funded account. */
  private void writeUserFiles() throws IOException {
    NetworkFolder folder = plan.folder();
    for (Side side : network.state().sides()) {
      if (side.contracts().isPresent()) {
        Files.writeString(folder.chainFile(side.chainId()), chainFile(side).toToml());
      }
    }
    ValidatorKeys.ofTestAccount(NetworkPlan.USER)
        .save(folder.userKey(), folder.userPassword(), random);
  }

  static ChainFile chainFile(Side side) {
    NetworkState.Contracts contracts = side.deployed();
    return new ChainFile(
        side.id(),
        URI.create(side.rpcUrl()),
        BridgeAddress.fromHex(contracts.outbox()),
        BridgeAddress.fromHex(contracts.inbox()),
        BridgeAddress.fromHex(contracts.registry()),
        BridgeAddress.fromHex(contracts.bridge()),
        contracts.deploymentBlock(),
        List.of(BridgeAddress.fromHex(contracts.token())),
        ChainFamily.profile(side.chainId()),
        ChainFamily.listing(side.chainId()),
        contracts.gateway().map(BridgeAddress::fromHex),
        ListedApplications.NONE);
  }

  /**
   * Starts the chains of a network. It launches them one after another, records each one's
   * processes in the network's state, and only then waits for all of them to come up.
   */
  record ChainStarter(NetworkPlan plan, LocalNetwork network, Progress progress) {
    /**
     * The number of blocks per anvil epoch. Anvil reports a block as finalized two such epochs
     * later.
     */
    private static final int SLOTS_IN_AN_EPOCH = 1;

    private static final int ACCOUNTS = 12;

    /** Starts the chains, and returns them once all are up. */
    List<LocalChain> run() throws IOException {
      List<LocalChain> chains = new ArrayList<>();
      for (int side = 0; side < plan.chains().size(); side++) {
        chains.add(prepare(side));
      }
      List<String> ids = chains.stream().map(chain -> chain.id().toString()).toList();
      progress.onStep("starting chains " + String.join(", ", ids));
      for (LocalChain chain : chains) {
        chain.launch();
        Side side = new Side(chain.id().value(), chain.nodes(), Optional.empty(), List.of());
        network.saveSide(chains.indexOf(chain), side);
      }
      for (LocalChain chain : chains) {
        chain.awaitUp();
      }
      return chains;
    }

    /**
     * Compiles a chain's node software if necessary, and returns the chain without launching it.
     * Compiling may take minutes, so all chains are prepared before any is launched.
     */
    private LocalChain prepare(int side) throws IOException {
      RsmId id = plan.id(side);
      List<BigInteger> stakes = plan.stakes(side);
      NetworkFolder folder = plan.folder();
      OnStarted started = network::onStarted;
      return switch (plan.chains().get(side)) {
        case EVM ->
            new AnvilChain(
                id, /* port= */ 0, SLOTS_IN_AN_EPOCH, ACCOUNTS, plan.isPruned(), folder, started);
        case BFT -> new BftChain(built(BftChain.PROGRAM), id, stakes, folder, started);
        case BESU -> new BesuChain(id, stakes.size(), folder, started);
        case COMETBFT -> new CometChain(built(CometChain.PROGRAM), id, stakes, folder, started);
        case ETCD ->
            new EtcdChain(built(EtcdChain.PROGRAM), id, stakes.size(), login(), folder, started);
        case ALGORAND -> new AlgodChain(id, plan.isShortLived(), folder, started);
        case ETH -> new EthChain(EthPrograms.ensureBuilt(progress, started), id, folder, started);
        case AVALANCHE ->
            new AvalancheChain(
                AvalanchePrograms.ensureBuilt(progress, started), id, folder, started);
      };
    }

    private Path built(GoProgram.Recipe recipe) throws IOException {
      return GoProgram.ofCheckout(recipe).ensureBuilt(progress, network::onStarted);
    }

    private Optional<String> login() {
      return plan.ledgers().hasLogin()
          ? Optional.of("root:" + Long.toHexString(new SecureRandom().nextLong()))
          : Optional.empty();
    }
  }
}
