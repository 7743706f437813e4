package dev.mallard.chain.evm;

import static dev.mallard.fixture.Waiter.waitFor;

import dev.mallard.fixture.HttpWarmUp;
import dev.mallard.fixture.TestPorts;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * An Anvil process: a real EVM chain for one test. It mines a block for each transaction, and
 * blocks are final at a depth of two.
 */
public final class Anvil implements TestNode, AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  private final Path folder;
  private final long chainId;
  private final int port;
  private final RawRpc rpc;
  private Process process;
  private final Thread shutdownHook = new Thread(() -> process.destroyForcibly());
  private boolean mining = true;

  private Anvil(Path folder, long chainId, int port) throws IOException {
    this.folder = folder;
    this.chainId = chainId;
    this.port = port;
    this.rpc = new RawRpc(url());
    this.process = launch();
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  public static Anvil start(Path folder, long chainId) throws Exception {
    HttpWarmUp.run();
    Anvil anvil = new Anvil(folder, chainId, TestPorts.free());
    try {
      anvil.awaitUp();
    } catch (Exception | AssertionError e) {
      anvil.close();
      throw e;
    }
    return anvil;
  }

  @Override
  public URI url() {
    return URI.create("http://127.0.0.1:" + port);
  }

  public int port() {
    return port;
  }

  @Override
  public long chainId() {
    return chainId;
  }

  /** Shuts the process down gracefully, which saves the chain's state in the folder. */
  public void stop() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(10, TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
    }
  }

  /**
   * Starts the process again after {@link #stop}, on the same port and with the saved chain state.
   */
  public void restart() throws Exception {
    process = launch();
    awaitUp();
  }

  public JsonNode rpc(String method, Object... params) {
    return rpc.call(method, params);
  }

  @Override
  public BridgeAddress account() {
    return BridgeAddress.fromHex(rpc("eth_accounts").get(0).stringValue());
  }

  @Override
  public void fund(String address) {
    rpc("anvil_setBalance", address, "0xde0b6b3a7640000000");
  }

  @Override
  public void mine(long blocks) {
    // A single request for thousands of blocks would time out on a busy machine.
    for (long left = blocks; left > 0; left -= 100) {
      rpc("anvil_mine", "0x" + Long.toHexString(Math.min(left, 100)));
    }
  }

  /**
   * Turns automatic mining off, so that transactions stay in the pool until {@link #mine} is
   * called.
   */
  public void stopMining() {
    rpc("evm_setAutomine", false);
    mining = false;
  }

  /**
   * Sends a transaction from an account that Anvil has unlocked, and waits for the receipt unless
   * mining is stopped.
   */
  @Override
  public JsonNode transact(Map<String, String> transaction) {
    String hash = rpc("eth_sendTransaction", transaction).stringValue();
    JsonNode receipt = rpc("eth_getTransactionReceipt", hash);
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (mining && receipt.isNull()) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("transaction " + hash + " is not mined");
      }
      receipt = rpc("eth_getTransactionReceipt", hash);
    }
    return receipt;
  }

  public long blockNumber() {
    return Long.decode(rpc("eth_blockNumber").stringValue());
  }

  @Override
  public void close() {
    try {
      stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      process.destroyForcibly();
    }
    rpc.close();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
  }

  private Process launch() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(binary().toString());
    command.addAll(List.of("--host", "127.0.0.1", "--port", Integer.toString(port)));
    command.addAll(List.of("--chain-id", Long.toString(chainId)));
    command.addAll(List.of("--slots-in-an-epoch", "1", "--accounts", "2"));
    // As many states as by default, but all in memory: anvil would leave gigabytes in the home
    // folder.
    command.add("--prune-history=4100");
    command.addAll(List.of("--state", folder.resolve("state-" + port + ".json").toString()));
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(
            ProcessBuilder.Redirect.appendTo(folder.resolve("anvil-" + port + ".log").toFile()))
        .start();
  }

  private void awaitUp() throws Exception {
    waitFor("anvil on port " + port, START_TIMEOUT, this::isUp);
  }

  private boolean isUp() {
    if (!process.isAlive()) {
      throw new IllegalStateException("anvil ended with " + process.exitValue());
    }
    try {
      return rpc("eth_chainId").isString();
    } catch (java.io.UncheckedIOException e) {
      if (e.getCause() instanceof ConnectException) {
        return false;
      }
      throw e;
    }
  }

  private static Path binary() {
    String given = System.getProperty("mallard.anvil", "");
    if (!given.isEmpty()) {
      return Path.of(given);
    }
    boolean mac = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("mac");
    boolean arm = System.getProperty("os.arch", "").contains("aarch64");
    String name = "anvil-" + (mac ? "darwin" : "linux") + "-" + (arm ? "arm64" : "amd64");
    Path binary =
        Path.of("../contracts-abi/node_modules/@foundry-rs/" + name + "/bin/anvil")
            .toAbsolutePath()
            .normalize();
    if (!Files.isExecutable(binary)) {
      throw new IllegalStateException(
          "no anvil at " + binary + ": build contracts-abi first, or set -Dmallard.anvil=FILE");
    }
    return binary;
  }
}
