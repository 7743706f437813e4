package dev.mallard.testnet.abci;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.cometbft.AbciAccount;
import dev.mallard.chain.cometbft.AbciConnector;
import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.chain.cometbft.TrustedBlock;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.CometChain;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A running ABCI chain with one real process per validator, driven by the commands that
 * testnet/src/main/abci/README.md describes.
 */
public final class AbciChain implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int PORTS_PER_NODE = 10;

  private final RsmId id;
  private final Path folder;
  private final String program;
  private final int basePort;
  private final Map<Integer, ChildProcess> processes = new HashMap<>();

  /**
   * Builds the chain's Go program if necessary, and writes the chain's files without starting a
   * validator.
   *
   * @param powers the validators' voting powers, separated by commas
   */
  public AbciChain(long id, String powers, String pause, Path parent) throws Exception {
    this.id = new RsmId(id);
    this.folder = parent.resolve("chain-" + id);
    this.program =
        GoProgram.ofCheckout(CometChain.PROGRAM)
            .ensureBuilt(System.out::println, process -> {})
            .toString();
    this.basePort = FreePorts.range(PORTS_PER_NODE * powers.split(",", -1).length);
    run(
        0,
        "init",
        folder.toString(),
        "--chain=" + id,
        "--powers=" + powers,
        "--base-port=" + basePort,
        "--pause=" + pause);
  }

  RsmId id() {
    return id;
  }

  Path home(int node) {
    return folder.resolve("node" + node);
  }

  /**
   * Returns the validator's RPC port. The next three ports are, in order, its CometBFT peer port,
   * its bridge node's peer port, and its bridge node's REST port.
   */
  int port(int node) {
    return basePort + PORTS_PER_NODE * node;
  }

  public URI url(int node) {
    return URI.create("http://127.0.0.1:" + port(node));
  }

  /** Starts the given validators, and waits until each reports a chain head. */
  public void start(int... nodes) throws Exception {
    for (int node : nodes) {
      processes.put(
          node,
          ChildProcess.start(
              "validator " + node,
              List.of(program, "start", "."),
              home(node),
              home(node).resolve("log")));
    }
    for (int node : nodes) {
      ChildProcess process = processes.get(node);
      waitForProcess(
          () -> "validator " + node + " to respond\n" + process.logTail(),
          TIMEOUT,
          EXPENSIVE_POLL_INTERVAL,
          () -> tryRun(node, "head").isSuccess());
    }
  }

  /** Kills a validator's process, as {@code kill -9} does. */
  void kill(int node) {
    processes.remove(node).killNow();
  }

  /**
   * Runs a command with the given validator's key and RPC, asserts that it succeeds, and returns
   * its output.
   */
  public String run(int node, String... arguments) {
    CommandResult result = tryRun(node, arguments);
    assertTrue(result.isSuccess(), result::output);
    return result.output();
  }

  private CommandResult tryRun(int node, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                program, "--rpc=" + url(node), "--key=" + home(node).resolve("bridge-key.hex")));
    command.addAll(List.of(arguments));
    return CommandResult.run(command);
  }

  JsonNode get(String key) {
    return JsonMapper.shared().readTree(run(0, "get", key));
  }

  public void send(RsmId to, List<String> texts) {
    // The deadline is 2^64 - 1, to exercise a value that is negative as a Java long.
    Stream<String> arguments =
        Stream.of("send", "--chain=" + to.value(), "--deadline=" + Long.toUnsignedString(-1));
    run(0, Stream.concat(arguments, texts.stream()).toArray(String[]::new));
  }

  /**
   * Waits for the next block. A CometBFT header commits to the state after the previous block, so
   * only then can the effects of all transactions so far be proven.
   */
  public void awaitProven() throws Exception {
    long height = get("height").longValue();
    waitFor("the next block", TIMEOUT, () -> get("height").longValue() > height);
  }

  public AbciConnector connector(URI... urls) {
    TrustedBlock first =
        TrustedBlock.parse("1:" + get("block/1").required("hash").stringValue()).orElseThrow();
    return new AbciConnector(
        id,
        new LightClientOptions(List.of(urls), first, Duration.ofDays(1)),
        folder.resolve("proven-block"),
        Optional.of(new Account(ValidatorKeys.generate(new SecureRandom()).bridge())),
        InstantSource.system());
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::killNow);
  }

  private record Account(BridgeKey key) implements AbciAccount {
    @Override
    public BridgeAddress address() {
      return key.address();
    }

    @Override
    public Bytes sign(byte[] text) {
      return key.sign(text).compact();
    }
  }
}
