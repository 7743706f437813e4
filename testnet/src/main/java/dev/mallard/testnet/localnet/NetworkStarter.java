package dev.mallard.testnet.localnet;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.BridgeKeystore;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.setup.ChainFile;
import dev.mallard.setup.SecretFile;
import dev.mallard.setup.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Starts networks, part by part; the first that fails is named and what was started is stopped. */
public final class NetworkStarter {
  private final NetworkPlan plan;
  private final Deployment deployment;
  private final Progress progress;
  private final SecureRandom random = new SecureRandom();
  private final LocalNetwork network;
  private final List<LocalChain> chains = new ArrayList<>();
  private final List<List<Deployment.Member>> validators = new ArrayList<>();
  private final List<List<Integer>> restPorts = new ArrayList<>();

  private NetworkStarter(NetworkPlan plan, Deployment deployment, Progress progress) {
    this.plan = plan;
    this.deployment = deployment;
    this.progress = progress;
    String stakes = plan.stakes().toString();
    this.network =
        new LocalNetwork(
            plan.folder(), new NetworkState(NetworkState.FORMAT, false, stakes, List.of()));
  }

  /**
   * Starts all of a network and waits until every node is ready.
   *
   * @param onBegun hears of the network before its first process starts, so that a shutdown hook
   *     can end it
   */
  public static LocalNetwork start(
      NetworkPlan plan, Progress progress, Consumer<LocalNetwork> onBegun)
      throws StartFailedException, IOException {
    NetworkStarter starter =
        new NetworkStarter(plan, new BridgeSetup(progress, plan.notice()), progress);
    onBegun.accept(starter.network);
    try {
      starter.run();
      return starter.network;
    } catch (StartFailedException | IOException | RuntimeException failure) {
      starter.network.close();
      throw failure;
    }
  }

  private void run() throws StartFailedException, IOException {
    refuseSecond();
    refuseForeign();
    plan.folder().create();
    chains.addAll(new ChainStarter(plan, network, progress).run());
    prepareValidators();
    deploy();
    writeNodeFolders();
    writeForUsers();
    List<BridgeNodeStarter.Planned> planned = new ArrayList<>();
    for (int side = 0; side < validators.size(); side++) {
      planned.addAll(plannedNodes(side));
    }
    new BridgeNodeStarter(network, planned, progress).run();
    network.saveReady();
  }

  /** What is not a network's would be lost when the network is removed. */
  private void refuseForeign() throws StartFailedException, IOException {
    if (!plan.folder().isAbsentOrEmpty()) {
      throw new StartFailedException(
          "the folder "
              + plan.folder().root()
              + " is not empty and holds no network; name another with --dir FOLDER, or empty it");
    }
  }

  private void refuseSecond() throws StartFailedException, IOException {
    Optional<NetworkState> old = NetworkStateFile.read(plan.folder());
    if (old.isEmpty()) {
      return;
    }
    if (old.get().processes().stream().anyMatch(process -> process.attach().isPresent())) {
      throw new StartFailedException(
          "a network runs in "
              + plan.folder().root()
              + "; stop it with `mallard testnet down`, or start another with --dir FOLDER");
    }
    plan.folder().remove();
  }

  private void prepareValidators() throws IOException {
    int nodes = plan.stakes().chains().stream().mapToInt(List::size).sum();
    List<Integer> ports = FreePorts.pick(2 * nodes);
    int next = 0;
    for (int number = 0; number < chains.size(); number++) {
      List<BigInteger> side = plan.stakes(number);
      List<Deployment.Member> registrations = new ArrayList<>();
      List<ValidatorKeys> keys = ValidatorKeys.generate(side.size(), random);
      for (int i = 0; i < side.size(); i++) {
        Endpoint endpoint = new Endpoint("127.0.0.1", ports.get(next + i));
        registrations.add(new Deployment.Member(keys.get(i), side.get(i), endpoint));
      }
      validators.add(registrations);
      restPorts.add(ports.subList(nodes + next, nodes + next + side.size()));
      next += side.size();
    }
  }

  private void deploy() throws StartFailedException, IOException {
    List<Deployment.Place> places = new ArrayList<>();
    try {
      for (int side = 0; side < chains.size(); side++) {
        LocalChain chain = chains.get(side);
        chain.fund(
            validators.get(side).stream().map(validator -> validator.keys().address()).toList());
        places.add(
            new Deployment.Place(
                chain.client(),
                chain.rpcUrl(),
                chain::makeFinal,
                validators.get(side),
                chain.nodes().stream().flatMap(node -> node.home().stream()).toList()));
      }
      List<NetworkState.Contracts> contracts = deployment.deploy(places);
      for (int side = 0; side < chains.size(); side++) {
        network.saveSide(
            side, network.state().sides().get(side).withContracts(contracts.get(side)));
        chains.get(side).startClock();
      }
    } catch (IOException e) {
      throw new StartFailedException(
          String.format(
              Locale.ROOT,
              "deploying the contracts failed: %s; the chains' logs are in %s",
              e.getMessage(),
              plan.folder().logs()),
          e);
    } finally {
      places.forEach(place -> place.chain().close());
    }
  }

  private void writeNodeFolders() throws IOException, StartFailedException {
    progress.onStep("writing keys and configuration of " + nodeCount() + " nodes");
    List<Callable<Boolean>> writes = new ArrayList<>();
    for (int side = 0; side < validators.size(); side++) {
      for (int index = 0; index < validators.get(side).size(); index++) {
        int ofSide = side;
        int ofIndex = index;
        writes.add(() -> {
          writeNodeFolder(ofSide, ofIndex);
          return true;
        });
      }
    }
    SideBySide.run(writes);
  }

  /** What users' commands need: the chains' files, and an account that owns something. */
  private void writeForUsers() throws IOException {
    for (NetworkState.Side side : network.state().sides()) {
      Files.writeString(
          plan.folder().chainFile(side.chainId()),
          chainFile(side).toToml(),
          StandardCharsets.UTF_8);
    }
    BridgeKey user = BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(NetworkPlan.USER));
    Path password = plan.folder().userPassword();
    SecretFile.writePassword(password, random);
    SecretFile.write(
        plan.folder().userKey(),
        BridgeKeystore.encrypt(user, password, ValidatorKeys.KEYSTORE_WORK, random));
  }

  static ChainFile chainFile(NetworkState.Side side) {
    ChainFile file = withoutGateway(side);
    return side.contracts()
        .orElseThrow()
        .gateway()
        .map(BridgeAddress::fromHex)
        .map(file::withGateway)
        .orElse(file);
  }

  private static ChainFile withoutGateway(NetworkState.Side side) {
    NetworkState.Contracts contracts = side.contracts().orElseThrow();
    return new ChainFile(
            new RsmId(side.chainId()),
            URI.create(side.rpcUrl()),
            BridgeAddress.fromHex(contracts.outbox()),
            BridgeAddress.fromHex(contracts.inbox()),
            BridgeAddress.fromHex(contracts.registry()),
            BridgeAddress.fromHex(contracts.bridge()),
            contracts.deploymentBlock(),
            List.of(BridgeAddress.fromHex(contracts.token())))
        .with(ChainFamily.listing(side.chainId()));
  }

  private int nodeCount() {
    return validators.stream().mapToInt(List::size).sum();
  }

  private void writeNodeFolder(int side, int index) throws IOException {
    NetworkState state = network.state();
    Deployment.Member validator = validators.get(side).get(index);
    List<NodeConfigText.Remote> remotes = new ArrayList<>();
    for (int other = 0; other < validators.size(); other++) {
      if (other != side) {
        List<Deployment.Member> there = validators.get(other);
        remotes.add(
            new NodeConfigText.Remote(
                state.sides().get(other), there.get(index % there.size()).endpoint()));
      }
    }
    files()
        .write(
            state.sides().get(side),
            index,
            validator.keys(),
            remotes,
            peerPort(validator),
            restPorts.get(side).get(index));
  }

  private NodeFiles files() {
    return new NodeFiles(plan.folder(), random);
  }

  private static int peerPort(Deployment.Member validator) {
    return validator.endpoint().port();
  }

  private List<BridgeNodeStarter.Planned> plannedNodes(int side) {
    List<BridgeNodeStarter.Planned> planned = new ArrayList<>();
    for (int index = 0; index < validators.get(side).size(); index++) {
      Deployment.Member validator = validators.get(side).get(index);
      long chainId = chains.get(side).id().value();
      planned.add(
          new BridgeNodeStarter.Planned(
              side,
              index,
              NodeFiles.name(chainId, index),
              validator.stake().toString(),
              validator.keys().address(),
              peerPort(validator),
              restPorts.get(side).get(index),
              files().config(chainId, index),
              readyPatience()));
    }
    return planned;
  }

  private Duration readyPatience() {
    return Duration.ofSeconds(60 + 5L * nodeCount());
  }
}
