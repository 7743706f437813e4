package dev.mallard.testnet.localnet;

import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.ContractViews;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.evm.deploy.Safeguards;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.localnet.chain.AnvilChain;
import dev.mallard.testnet.localnet.node.ValidatorKeys;
import dev.mallard.testnet.localnet.process.FreePorts;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import dev.mallard.testnet.localnet.state.NetworkState;
import dev.mallard.testnet.localnet.state.NetworkState.Side;
import dev.mallard.testnet.localnet.state.NetworkStateFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * Two real chains with contracts and validators as in a local network, but without bridge nodes:
 * the test performs the nodes' actions. Blocks are mined on demand, and the test can advance time
 * instantly.
 */
public final class NodelessNetwork implements AutoCloseable {
  private static final DefaultGasProvider UNUSED = new DefaultGasProvider();

  private final NetworkFolder folder;
  private final List<AnvilChain> chains = new ArrayList<>();
  private final List<List<Deployment.Member>> validators = new ArrayList<>();
  private final NetworkState state;

  /**
   * Starts two chains with the default notice period.
   *
   * @param firstId the first chain's id; the second chain has the next id
   * @param stakes the validators' stakes, the same on both chains
   */
  public NodelessNetwork(Path temp, long firstId, int... stakes) throws IOException {
    this(temp, firstId, Safeguards.DEFAULT.notice(), stakes);
  }

  /** Starts two chains with the given notice period for replacing a validator set. */
  public NodelessNetwork(Path temp, long firstId, Duration notice, int... stakes)
      throws IOException {
    this.folder = new NetworkFolder(temp.resolve("net"));
    folder.create();
    List<Deployment> deployments = new ArrayList<>();
    for (int port : FreePorts.pick(2)) {
      RsmId id = new RsmId(firstId + chains.size());
      AnvilChain chain = AnvilChain.start(id, port, 1, 6, temp);
      chains.add(chain);
      validators.add(members(stakes));
      deployments.add(new Deployment(chain, chain.client(), validators.getLast()));
    }
    List<NetworkState.Contracts> contracts =
        new BridgeSetup(line -> {}, notice).deploy(deployments, /* isHandedOver= */ true);
    deployments.forEach(deployment -> deployment.client().close());
    List<Side> sides = new ArrayList<>();
    for (int i = 0; i < chains.size(); i++) {
      long id = chains.get(i).id().value();
      sides.add(new Side(id, chains.get(i).nodes(), Optional.of(contracts.get(i)), nodes(i)));
    }
    this.state = new NetworkState(NetworkState.FORMAT, true, "", sides);
    NetworkStateFile.write(folder, state);
    for (Side side : sides) {
      Files.writeString(folder.chainFile(side.chainId()), NetworkStarter.chainFile(side).toToml());
    }
  }

  private static List<Deployment.Member> members(int... stakes) {
    List<Deployment.Member> members = new ArrayList<>();
    for (ValidatorKeys keys : ValidatorKeys.generate(stakes.length, new SecureRandom())) {
      int index = members.size();
      members.add(
          new Deployment.Member(
              keys, BigInteger.valueOf(stakes[index]), new Endpoint("127.0.0.1", 700 + index)));
    }
    return members;
  }

  private List<NetworkState.Node> nodes(int side) throws IOException {
    List<NetworkState.Node> nodes = new ArrayList<>();
    for (Deployment.Member validator : validators.get(side)) {
      String name = "node-" + chains.get(side).id() + "-" + nodes.size();
      validator.keys().save(Files.createDirectories(folder.node(name)), new SecureRandom());
      nodes.add(
          new NetworkState.Node(
              nodes.size(),
              validator.stake().toString(),
              validator.keys().address(),
              1,
              validator.endpoint().port(),
              "",
              new NetworkState.Running(name, Long.MAX_VALUE, 0, "")));
    }
    return nodes;
  }

  public NetworkFolder folder() {
    return folder;
  }

  public NetworkState state() {
    return state;
  }

  /** Makes both chains mine a block every second from now on. */
  void startClocks() throws IOException {
    for (AnvilChain chain : chains) {
      chain.startClock();
    }
  }

  /** Sends a heartbeat for every validator of both chains. */
  public void sendHeartbeats() throws IOException {
    for (int side = 0; side < chains.size(); side++) {
      chains.get(side).fund(validators.get(side).stream().map(v -> v.keys().address()).toList());
      try (ChainClient client = client(side)) {
        StakeRegistry registry = registry(side, client);
        for (Deployment.Member validator : validators.get(side)) {
          client.transact(
              Wallet.open(client, new UnrecordedKey(validator.keys().bridge())),
              registry.getContractAddress(),
              BigInteger.ZERO,
              registry.awake().encodeFunctionCall());
        }
      }
    }
  }

  /**
   * Makes the remote Inbox adopt the current validator set of the chain with index {@code side} (0
   * or 1), then confirms the adoption to that chain's own Outbox. The network must have been
   * created with a notice period of 0.
   */
  public void adoptValidatorSet(int side) throws IOException {
    int other = 1 - side;
    BigInteger id = BigInteger.valueOf(chains.get(side).id().value());
    BigInteger otherId = BigInteger.valueOf(chains.get(other).id().value());
    NetworkState.Contracts local = state.sides().get(side).contracts().orElseThrow();
    try (ChainClient client = client(side);
        ChainClient remoteClient = client(other)) {
      StakeRegistry registry = registry(side, client);
      BigInteger epoch = ContractViews.callView(registry.epoch());
      String inbox = state.sides().get(other).contracts().orElseThrow().inbox();
      // This network has no bridge nodes to deliver the validator set, so the council installs it.
      Inbox contract = Inbox.load(inbox, remoteClient.web3j(), remoteClient.reader(), UNUSED);
      String council = ContractViews.callView(contract.admin());
      String outbox = ContractViews.callView(contract.outbox());
      Outbox notices = Outbox.load(outbox, remoteClient.web3j(), remoteClient.reader(), UNUSED);
      sendAs(council, other, outbox, notices.announceReplacement(id).encodeFunctionCall());
      byte[] set = ContractViews.callView(registry.tableUpdate(epoch));
      sendAs(council, other, inbox, contract.renewTable(id, set).encodeFunctionCall());
      String confirmation =
          Outbox.load(local.outbox(), client.web3j(), client.reader(), UNUSED)
              .confirm(otherId, epoch, inbox)
              .encodeFunctionCall();
      sendAs(local.inbox(), side, local.outbox(), confirmation);
    }
  }

  /** Sends a transaction from a contract's address, using anvil's account impersonation. */
  private void sendAs(String contract, int side, String to, String data) throws IOException {
    EvmNode node = new EvmNode(chains.get(side).rpcUrl());
    node.order("anvil_impersonateAccount", contract);
    node.order("anvil_setBalance", contract, "0xde0b6b3a7640000");
    try (ChainClient client = client(side)) {
      client.awaitReceipt(
          node.ask("eth_sendTransaction", Map.of("from", contract, "to", to, "data", data)));
    }
  }

  /** Advances the clock of the chain with index {@code side} (0 or 1), and mines a block. */
  public void advanceTime(int side, Duration time) throws IOException {
    EvmNode node = new EvmNode(chains.get(side).rpcUrl());
    node.order("evm_increaseTime", time.toSeconds());
    node.order("anvil_mine", 1);
  }

  private StakeRegistry registry(int side, ChainClient client) {
    String address = state.sides().get(side).contracts().orElseThrow().registry();
    return StakeRegistry.load(address, client.web3j(), client.reader(), UNUSED);
  }

  private ChainClient client(int side) {
    return client(chains.get(side).id().value(), chains.get(side));
  }

  private static ChainClient client(long id, AnvilChain chain) {
    return ChainClient.open(id, chain.rpcUrl().toString());
  }

  @Override
  public void close() {
    chains.forEach(AnvilChain::close);
  }
}
