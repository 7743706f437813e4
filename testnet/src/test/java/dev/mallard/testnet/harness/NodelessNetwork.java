package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.harness.state.NetworkStateFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Two real chains with contracts and validators as in a local network, but without bridge nodes:
 * the test performs the nodes' actions. Blocks are mined on demand, and the test can advance time
 * instantly.
 */
public final class NodelessNetwork implements AutoCloseable {

  private final NetworkFolder folder;
  private final List<DevChain> chains = new ArrayList<>();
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
    for (long id : List.of(firstId, firstId + 1)) {
      DevChain chain = DevChain.start(temp, id, 1, 6);
      chains.add(chain);
      validators.add(members(stakes));
      deployments.add(new Deployment(chain.localChain(), chain.client, validators.getLast()));
    }
    List<NetworkState.Contracts> contracts =
        new BridgeSetup(line -> {}, notice).deploy(deployments, /* isHandedOver= */ true);

    List<Side> sides = new ArrayList<>();
    for (int i = 0; i < chains.size(); i++) {
      long id = chains.get(i).id.longValue();
      sides.add(
          new Side(
              id, chains.get(i).localChain().nodes(), Optional.of(contracts.get(i)), nodes(i)));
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
      String name = "node-" + chains.get(side).id + "-" + nodes.size();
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
    for (DevChain chain : chains) {
      chain.localChain().startClock();
    }
  }

  /** Sends a heartbeat for every validator of both chains. */
  public void sendHeartbeats() throws IOException {
    for (int side = 0; side < chains.size(); side++) {
      chains
          .get(side)
          .localChain()
          .fund(validators.get(side).stream().map(v -> v.keys().address()).toList());
      BridgedChain chain = contracts(side);
      for (Deployment.Member validator : validators.get(side)) {
        chain.send(validator.keys().bridge(), chain.registry(), chain.registry().awake());
      }
    }
  }

  /**
   * Makes the remote Inbox adopt the current validator set of the chain with index {@code side} (0
   * or 1), then confirms the adoption to that chain's own Outbox. The network must have been
   * created with a notice period of 0.
   */
  public void adoptValidatorSet(int side) throws IOException {
    BridgedChain local = contracts(side);
    BridgedChain remote = contracts(1 - side);
    BigInteger epoch = callView(local.registry().epoch());
    // This network has no bridge nodes to deliver the validator set, so the council installs it.
    String council = callView(remote.inbox().admin());
    remote.sendAs(council, remote.outbox(), remote.outbox().announceReplacement(local.id));
    byte[] set = callView(local.registry().tableUpdate(epoch));
    remote.sendAs(council, remote.inbox(), remote.inbox().renewTable(local.id, set));
    var confirmation =
        local.outbox().confirm(remote.id, epoch, remote.inbox().getContractAddress());
    local.sendAs(local.inbox().getContractAddress(), local.outbox(), confirmation);
  }

  /** Advances the clock of the chain with index {@code side} (0 or 1), and mines a block. */
  public void advanceTime(int side, Duration time) throws IOException {
    chains.get(side).advanceTime(time);
  }

  private BridgedChain contracts(int side) throws IOException {
    return BridgedChain.on(chains.get(side), folder.chainFile(chains.get(side).id.longValue()));
  }

  @Override
  public void close() {
    chains.forEach(DevChain::close);
  }
}
