package dev.mallard.testnet.localnet;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Ethereum's proof of stake on this machine: geth, a beacon node of Lodestar, and two processes
 * with half of the validators each. Without one of these, blocks go on and none becomes final.
 *
 * <p>geth and the beacon node can be halted but not killed. They have no peer that could give them
 * their newest blocks again.
 */
final class EthChain implements ContractChain {
  /** After so long without a new final block, its bridge nodes say so. Usual are 8 to 16 s. */
  static final int WAIT_SECONDS_MAX = 60;

  private static final List<String> HALVES = List.of("0..3", "4..7");
  private static final String LOOPBACK = "http://127.0.0.1:";

  /** With slots of one second a busy machine finalizes nothing. */
  private static final String LODESTAR =
      """
      --network dev --params.SECONDS_PER_SLOT 2 --params.TERMINAL_TOTAL_DIFFICULTY 0
      --params.ALTAIR_FORK_EPOCH 0 --params.BELLATRIX_FORK_EPOCH 0 --params.CAPELLA_FORK_EPOCH 0
      --logFileLevel error
      """;

  private final EthPrograms programs;
  private final RsmId id;
  private final NetworkFolder folder;
  private final OnStarted onStarted;
  private final Path home;
  private final int rpcPort;
  private final EvmNode geth;
  private final List<NetworkState.ChainNode> nodes = new ArrayList<>();

  private EthChain(
      EthPrograms programs, RsmId id, NetworkFolder folder, OnStarted onStarted, int rpcPort) {
    this.programs = programs;
    this.id = id;
    this.folder = folder;
    this.onStarted = onStarted;
    this.home = folder.chains().resolve(id.toString());
    this.rpcPort = rpcPort;
    this.geth = new EvmNode(URI.create(LOOPBACK + rpcPort));
  }

  /** Starts its processes. Waits only for geth, whose first block the beacon node must know. */
  static EthChain launch(EthPrograms programs, RsmId id, NetworkFolder folder, OnStarted onStarted)
      throws StartFailedException, IOException {
    List<Integer> ports = FreePorts.pick(4);
    EthChain chain = new EthChain(programs, id, folder, onStarted, ports.get(0));
    chain.startGeth(ports.get(1));
    chain.startLodestar(ports.get(1), ports.get(2), ports.get(3));
    return chain;
  }

  private void startGeth(int enginePort) throws StartFailedException, IOException {
    Files.createDirectories(home);
    Path genesis = home.resolve("genesis.json");
    Files.writeString(genesis, EthGenesis.json(id), StandardCharsets.UTF_8);
    // No flag keeps geth from listening for peers on all addresses.
    Files.writeString(
        home.resolve("geth.toml"), "[Node.P2P]\nListenAddr = \"\"\n", StandardCharsets.UTF_8);
    String program = programs.geth().toString();
    CommandResult.must(
        program,
        "init",
        "--datadir",
        home.toString(),
        "--state.scheme",
        "hash",
        genesis.toString());
    // An archive: bridge nodes read the state of the final block, however old that gets.
    String arguments =
        String.format(
            Locale.ROOT,
            """
            --datadir . --state.scheme hash --gcmode archive --syncmode full --cache 64 --verbosity 2
            --config geth.toml --nodiscover --maxpeers 0 --nat none --ipcdisable
            --http --http.port %1$d --http.corsdomain * --ws --ws.port %1$d
            --authrpc.addr 127.0.0.1 --authrpc.port %2$d --authrpc.jwtsecret jwt.hex
            """,
            rpcPort,
            enginePort);
    add(start("geth", command(List.of(program), arguments)), List.of());
    await("does not answer", () -> number("latest") >= 0);
  }

  private void startLodestar(int enginePort, int restPort, int peerPort)
      throws StartFailedException, IOException {
    String first = geth.block("latest").orElseThrow().ref().hash().toHex();
    String beacon =
        String.format(
            Locale.ROOT,
            """
            dev --dataDir beacon --genesisValidators 8 --genesisEth1Hash %s
            --execution.urls %s --jwt-secret jwt.hex --rest.port %d
            --listenAddress 127.0.0.1 --port %d --discv5 false --chain.blsVerifyAllMainThread
            """,
            first,
            LOOPBACK + enginePort,
            restPort,
            peerPort);
    add(start("beacon", command(programs.lodestar(), beacon + LODESTAR)), List.of());
    for (int half = 0; half < HALVES.size(); half++) {
      String part = "validators-" + half;
      String validators =
          String.format(
              Locale.ROOT,
              "validator --interopIndexes %s --beaconNodes %s ",
              HALVES.get(half),
              LOOPBACK + restPort);
      List<String> command = command(programs.lodestar(), validators + LODESTAR);
      command.addAll(List.of("--dataDir", home.resolve(part).toString()));
      add(start(part, command), command);
    }
  }

  private static List<String> command(List<String> program, String arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments.strip().split("\\s+", -1)));
    return command;
  }

  private ChildProcess start(String part, List<String> command) throws StartFailedException {
    String name = "chain-" + id + "-" + part;
    ChildProcess process = ChildProcess.start(name, command, home, folder.log(name));
    onStarted.onStarted(process);
    return process;
  }

  /** geth answers for all of them. */
  private void add(ChildProcess process, List<String> restart) {
    nodes.add(
        new NetworkState.ChainNode(
            LOOPBACK + rpcPort,
            "ws://127.0.0.1:" + rpcPort,
            restart,
            NetworkState.Running.of(process)));
  }

  @Override
  public RsmId id() {
    return id;
  }

  @Override
  public List<NetworkState.ChainNode> nodes() {
    return List.copyOf(nodes);
  }

  @Override
  public void awaitUp() throws StartFailedException {
    await("makes no blocks", () -> number("latest") > 0);
  }

  @Override
  public void fund(List<String> accounts) throws IOException {
    BftChain.fund(this, accounts);
  }

  @Override
  public void makeFinal() throws StartFailedException {
    long newest = number("latest");
    if (newest < 0) {
      throw new StartFailedException(
          "chain " + id + " does not answer; its logs are in " + folder.logs());
    }
    await(
        "does not finalize, perhaps the machine is too busy", () -> number("finalized") >= newest);
  }

  /** It has no other pace. But bridge nodes see the contracts only when these are final. */
  @Override
  public void startClock() throws StartFailedException {
    makeFinal();
  }

  /** -1 if geth has no such block, or does not answer. */
  private long number(String tag) {
    try {
      return geth.block(tag).map(block -> block.ref().number()).orElse(-1L);
    } catch (IOException away) {
      return -1;
    }
  }

  private void await(String otherwise, BooleanSupplier condition) throws StartFailedException {
    StartupWait.until(this, folder, otherwise, condition);
  }
}
