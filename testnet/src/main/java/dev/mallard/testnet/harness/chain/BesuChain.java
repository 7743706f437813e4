package dev.mallard.testnet.harness.chain;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.web3j.rlp.RlpEncoder;
import org.web3j.rlp.RlpList;
import org.web3j.rlp.RlpString;
import org.web3j.rlp.RlpType;
import org.web3j.utils.Numeric;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A QBFT chain of Besu nodes on loopback, whose validators are also the bridge's. The nodes keep
 * Besu's default transaction pool, minimum gas price and storage.
 */
public final class BesuChain extends ContractChain {
  /** Each node has three consecutive ports: JSON-RPC, WebSocket and peer-to-peer. */
  private static final int PORTS_PER_NODE = 3;

  /** A small heap and no optimizing compiler, because all nodes share one machine. */
  private static final String JVM_OPTIONS = "-Xmx512m -XX:TieredStopAtLevel=1";

  private static final String GENESIS = "genesis.json";
  private static final String PEERS = "static-nodes.json";

  private final int validators;

  /** Creates the chain without launching it. */
  public BesuChain(RsmId id, int validators, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
    this.validators = validators;
  }

  /** Fails unless {@code besu} is on the {@code PATH} and runs. */
  public static void requireProgram() throws StartFailedException {
    CommandResult version = CommandResult.run(List.of("besu", "--version"));
    if (!version.isSuccess()) {
      throw new StartFailedException(
          "a besu chain needs besu: unpack a release from"
              + " https://github.com/hyperledger/besu/releases, and add its bin folder to the"
              + " PATH. `besu --version` failed: "
              + version.output());
    }
  }

  @Override
  public void launch() throws IOException {
    int firstPort = FreePorts.range(PORTS_PER_NODE * validators);
    List<String> addresses = new ArrayList<>();
    List<String> peers = new ArrayList<>();
    for (int index = 0; index < validators; index++) {
      QbftNodeKey key = new QbftNodeKey(index);
      addresses.add(key.address().toHex());
      int peerPort = firstPort + PORTS_PER_NODE * index + 2;
      peers.add("enode://" + key.publicKey() + "@" + LOOPBACK + peerPort);
    }
    Files.createDirectories(home());
    Files.writeString(home().resolve(GENESIS), QbftGenesis.json(id(), addresses));
    Files.writeString(home().resolve(PEERS), JsonMapper.shared().writeValueAsString(peers));
    for (int index = 0; index < validators; index++) {
      startNode(index, firstPort + PORTS_PER_NODE * index);
    }
  }

  private void startNode(int index, int firstPort) throws IOException {
    Path data = Files.createDirectories(home().resolve("node" + index));
    Files.writeString(data.resolve("key"), new QbftNodeKey(index).privateKey());
    Path config = Files.writeString(data.resolve("config.toml"), config(firstPort));
    List<String> command =
        List.of(
            "env",
            "BESU_OPTS=" + JVM_OPTIONS,
            "besu",
            "--config-file=" + config,
            "--data-path=" + data,
            "--genesis-file=" + home().resolve(GENESIS),
            "--static-nodes-file=" + home().resolve(PEERS));
    nodes.add(
        new ChainNode(
            "http://" + LOOPBACK + firstPort,
            "ws://" + LOOPBACK + (firstPort + 1),
            command,
            start(name(index), command, folder.chains())));
  }

  private static String config(int firstPort) {
    return String.format(
        Locale.ROOT,
        """
        rpc-http-enabled = true
        rpc-http-host = "127.0.0.1"
        rpc-http-port = %d
        rpc-http-api = ["ETH", "NET", "WEB3", "QBFT"]
        # The web UI and wallets call the node from a browser.
        rpc-http-cors-origins = ["all"]
        rpc-ws-enabled = true
        rpc-ws-host = "127.0.0.1"
        rpc-ws-port = %d

        p2p-host = "127.0.0.1"
        p2p-interface = "127.0.0.1"
        p2p-port = %d
        discovery-enabled = false
        nat-method = "NONE"
        # By default, a peer that was not yet listening is dialled again only after a minute.
        Xp2p-check-maintained-connections-frequency = 5
        sync-mode = "FULL"
        sync-min-peers = 1
        """,
        firstPort,
        firstPort + 1,
        firstPort + 2);
  }

  /**
   * Waits until enough different validators have proposed a block. The contract that reads the
   * chain's validators for the bridge needs those blocks' headers to be deployed.
   */
  @Override
  public void awaitUp() throws IOException {
    await("produces no blocks", node -> node.blockNumber().orElse(0) > 0);
    await("has too few proposers", _ -> canProveValidators());
  }

  private boolean canProveValidators() {
    try {
      return !new EvmNode(rpcUrl()).qbftProof(0).isEmpty();
    } catch (IOException notYet) {
      return false;
    }
  }

  @Override
  public void startClock() throws IOException {
    awaitBlockOf(nodes.getFirst());
  }

  /**
   * Adds a node to a running chain, and waits until it has synced. It validates only after the
   * validators have voted it in.
   */
  public static ChainNode join(Side side, NetworkFolder folder, OnStarted onStarted)
      throws IOException {
    BesuChain added = new BesuChain(side.id(), /* validators= */ 0, folder, onStarted);
    added.startNode(side.chainNodes().size(), FreePorts.range(PORTS_PER_NODE));
    added.await("has a new node that does not sync", node -> node.blockNumber().orElse(0) > 0);
    added.awaitBlockOf(side.chainNodes().getFirst());
    return added.nodes.getFirst();
  }

  /** The genesis of a QBFT chain that lists its validators in its block headers. */
  public static final class QbftGenesis {
    /** The {@code mixHash} that marks a block of IBFT or QBFT. */
    private static final String DIGEST =
        "0x63746963616c2062797a616e74696e65206661756c7420746f6c6572616e6365";

    private QbftGenesis() {}

    /**
     * Returns Besu's genesis file, with Cancun's rules and a block every second. The base fee
     * starts at 7 wei, where that of an idle chain settles.
     */
    static String json(RsmId id, List<String> validators) {
      ObjectNode genesis = EthGenesis.shanghai(id);
      genesis
          .withObject("/config")
          .put("cancunTime", 0)
          .putObject("qbft")
          .put("blockperiodseconds", 1)
          .put("epochlength", 30_000)
          .put("requesttimeoutseconds", 4);
      return genesis
          .put("difficulty", "0x1")
          .put("baseFeePerGas", "0x7")
          .put("mixHash", DIGEST)
          .put("extraData", extraData(validators))
          .toPrettyString();
    }

    /** Returns QBFT's extra data: a vanity, the validators, no vote, round 0 and no seals. */
    public static String extraData(List<String> validators) {
      List<RlpType> addresses =
          validators.stream()
              .<RlpType>map(address -> RlpString.create(Numeric.hexStringToByteArray(address)))
              .toList();
      return Numeric.toHexString(
          RlpEncoder.encode(
              new RlpList(
                  RlpString.create(new byte[32]),
                  new RlpList(addresses),
                  new RlpList(),
                  RlpString.create(0),
                  new RlpList())));
    }
  }
}
