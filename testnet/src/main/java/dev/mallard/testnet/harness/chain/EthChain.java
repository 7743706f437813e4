package dev.mallard.testnet.harness.chain;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Running;
import dev.mallard.testnet.harness.toolchain.EthPrograms;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A local Ethereum proof-of-stake chain with the Amsterdam rules: geth, a Lodestar beacon node, and
 * two validator processes with half of the validators each. If one validator process is down,
 * blocks are still produced but none is finalized.
 *
 * <p>geth and the beacon node can be suspended, but cannot be restarted after a kill, because they
 * have no peer from which to recover their newest blocks.
 */
public final class EthChain extends ContractChain {
  /**
   * The {@code delivery.wait-seconds-max} setting of this chain's bridge nodes. They report a
   * problem if no block is finalized for this long, or a message waits this long for its next step.
   * Finality usually advances every 8 to 16 s.
   */
  public static final int WAIT_SECONDS_MAX = 60;

  private static final List<String> VALIDATOR_RANGES = List.of("0..3", "4..7");
  private static final Duration EPOCH = Duration.ofSeconds(8);
  private static final String HTTP = "http://" + LOOPBACK;

  /**
   * The options common to all Lodestar processes. Slots take two seconds, because a busy machine
   * finalizes nothing with one-second slots.
   */
  private static final String LODESTAR_OPTIONS =
      """
      --network dev --params.SECONDS_PER_SLOT 2 --params.SLOT_DURATION_MS 2000 --logFileLevel error
      """;

  private final EthPrograms programs;

  public EthChain(EthPrograms programs, RsmId id, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
    this.programs = programs;
  }

  /**
   * Starts geth and waits until it responds, because the beacon node needs the hash of geth's
   * genesis block. Then starts the Lodestar processes without waiting for them.
   */
  @Override
  public void launch() throws IOException {
    GethHome geth = GethHome.create(programs.geth(), home(), id(), GethHome.AT_GENESIS);
    Running process =
        start(name("geth"), geth.command(GethHome.AT_GENESIS, "eth,net,web3"), home());
    nodes.add(
        new ChainNode(
            geth.rpcUrl().toString(), "ws://" + LOOPBACK + geth.rpcPort(), List.of(), process));
    await("does not respond", _ -> blockNumber("latest") >= 0);
    List<Integer> ports = FreePorts.pick(2);
    startLodestar(geth.enginePort(), ports.get(0), ports.get(1));
  }

  /**
   * Lodestar's development chain activates Gloas, the consensus side of Amsterdam, after one epoch.
   * Its genesis is backdated by that epoch, so that the first block has the new rules.
   */
  private void startLodestar(int enginePort, int restPort, int peerPort) throws IOException {
    String first = new EvmNode(rpcUrl()).block("latest").orElseThrow().ref().hash().toHex();
    String beacon =
        String.format(
            Locale.ROOT,
            """
            dev --dataDir beacon --genesisValidators 8 --genesisEth1Hash %s --genesisTime %d
            --execution.engineMock false --execution.urls %s --jwt-secret jwt.hex --rest.port %d
            --rest.swaggerUI false --listenAddress 127.0.0.1 --port %d --quic false --discv5 false
            --chain.blsVerifyAllMainThread --chain.nativeStateTransition false
            --slotsToSubscribeBeforeProposalDuty 0
            """,
            first,
            Instant.now().minus(EPOCH).getEpochSecond(),
            HTTP + enginePort,
            restPort,
            peerPort);
    startLodestarProcess(
        "beacon", command(programs.lodestar(), beacon + LODESTAR_OPTIONS), List.of());
    for (int half = 0; half < VALIDATOR_RANGES.size(); half++) {
      String part = "validators-" + half;
      String validators =
          "validator --interopIndexes "
              + VALIDATOR_RANGES.get(half)
              + " --beaconNodes "
              + HTTP
              + restPort;
      List<String> command = command(programs.lodestar(), validators + " " + LODESTAR_OPTIONS);
      command.addAll(List.of("--dataDir", home().resolve(part).toString()));
      startLodestarProcess(part, command, command);
    }
  }

  private static List<String> command(List<String> program, String arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments.strip().split("\\s+", -1)));
    return command;
  }

  /**
   * Starts a Lodestar process and records it as a chain node with geth's URLs, since geth serves
   * RPC for the whole chain.
   */
  private void startLodestarProcess(String part, List<String> command, List<String> restart)
      throws IOException {
    ChainNode geth = nodes.getFirst();
    Running process = start(name(part), command, home());
    nodes.add(new ChainNode(geth.rpcUrl(), geth.webSocketUrl(), restart, process));
  }

  @Override
  public void awaitUp() throws IOException {
    await("produces no blocks", _ -> blockNumber("latest") > 0);
  }

  @Override
  public void makeFinal() throws IOException {
    long newest = blockNumber("latest");
    if (newest < 0) {
      throw new StartFailedException(
          "chain " + id() + " does not respond; its logs are in " + folder.logs());
    }
    await(
        "does not finalize, perhaps the machine is too busy",
        _ -> blockNumber("finalized") >= newest);
  }

  /**
   * Waits until the blocks that deployed the contracts are final, because bridge nodes read only
   * finalized blocks. This chain has a fixed block interval, so there is no clock to start.
   */
  @Override
  public void startClock() throws IOException {
    makeFinal();
  }

  /**
   * Returns the number of the block with the given tag, or -1 if geth has no such block or is
   * unreachable.
   */
  private long blockNumber(String tag) {
    try {
      return new EvmNode(rpcUrl()).block(tag).map(block -> block.ref().number()).orElse(-1L);
    } catch (IOException unreachable) {
      return -1;
    }
  }
}
