package dev.mallard.chain.evm;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.fixture.Waiter.waitForValue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.GoModule;
import dev.mallard.fixture.TestPorts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * The single validator of a CometBFT chain with an EVM. It runs real consensus and produces blocks
 * continuously, with a commit timeout of 0.5 s.
 */
final class BftNode implements TestNode, AutoCloseable {
  private static final long CHAIN = 71001;
  private static final int PORTS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final BigInteger FEE_PER_GAS = BigInteger.valueOf(20_000_000_000L);

  /**
   * The pre-funded account that pays for test transactions. It is the first default account of
   * Anvil and Hardhat, so its private key is public.
   */
  private static final Credentials PAYER =
      Credentials.create("0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80");

  private final int port;
  private final Process process;
  private final RawRpc rpc;

  private BftNode(int port, Process process) {
    this.port = port;
    this.process = process;
    this.rpc = new RawRpc(url());
  }

  /**
   * Returns the chain binary named by {@code -Dmallard.bft-chain} or {@code MALLARD_BFT_CHAIN}, or,
   * if neither is set, builds and returns the Go program in {@code testnet/src/main/chain}.
   */
  static Path binary() throws Exception {
    String named = System.getenv().getOrDefault("MALLARD_BFT_CHAIN", "");
    String given = System.getProperty("mallard.bft-chain", named);
    return given.isEmpty() ? GoModule.program("chain") : Path.of(given);
  }

  static BftNode start(Path binary, Path folder) throws Exception {
    int port = freePorts();
    Path chain = folder.resolve("chain");
    Process init =
        command(binary, folder)
            .command(
                binary.toString(),
                "init",
                "--validators=1",
                "--chain-id=" + CHAIN,
                "--dir=" + chain,
                "--base-port=" + port)
            .start();
    if (!init.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || init.exitValue() != 0) {
      throw new IllegalStateException("could not write the chain's files: see " + folder);
    }
    Process process =
        command(binary, folder)
            .command(binary.toString(), "start", "--home=" + chain.resolve("node0"))
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    BftNode node = new BftNode(port, process);
    try {
      waitFor("block 2 of the BFT chain", TIMEOUT, () -> node.isUp());
      return node;
    } catch (Exception | AssertionError e) {
      node.close();
      throw e;
    }
  }

  private static ProcessBuilder command(Path binary, Path folder) {
    return new ProcessBuilder(binary.toString())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("chain.log").toFile()));
  }

  private boolean isUp() {
    if (!process.isAlive()) {
      throw new IllegalStateException("the chain ended with " + process.exitValue());
    }
    try {
      return Long.decode(rpc.call("eth_blockNumber").stringValue()) >= 2;
    } catch (UncheckedIOException | IllegalStateException notYet) {
      return false;
    }
  }

  @Override
  public URI url() {
    return URI.create("http://127.0.0.1:" + port);
  }

  URI cometUrl() {
    return URI.create("http://127.0.0.1:" + (port + 2));
  }

  @Override
  public long chainId() {
    return CHAIN;
  }

  BlockRef newest() {
    JsonNode block = rpc.call("eth_getBlockByNumber", "latest", false);
    return new BlockRef(
        Long.decode(block.get("number").stringValue()),
        Hash32.fromHex(block.get("hash").stringValue()));
  }

  @Override
  public BridgeAddress account() {
    return BridgeAddress.fromHex(PAYER.getAddress());
  }

  @Override
  public void fund(String address) {
    transact(Map.of("to", address, "value", "0xde0b6b3a7640000", "gas", "0x5208"));
  }

  @Override
  public JsonNode transact(Map<String, String> transaction) {
    String nonce = rpc.call("eth_getTransactionCount", PAYER.getAddress(), "latest").stringValue();
    RawTransaction raw =
        RawTransaction.createTransaction(
            CHAIN,
            Numeric.decodeQuantity(nonce),
            Numeric.decodeQuantity(transaction.getOrDefault("gas", "0x0")),
            transaction.getOrDefault("to", ""),
            Numeric.decodeQuantity(transaction.getOrDefault("value", "0x0")),
            transaction.getOrDefault("data", ""),
            BigInteger.ONE,
            FEE_PER_GAS);
    String signed = Numeric.toHexString(TransactionEncoder.signMessage(raw, PAYER));
    String hash = rpc.call("eth_sendRawTransaction", signed).stringValue();
    try {
      return waitForValue(
          "receipt of " + hash,
          () -> {
            JsonNode receipt = rpc.call("eth_getTransactionReceipt", hash);
            return receipt.isNull() ? null : receipt;
          });
    } catch (Exception e) {
      throw new IllegalStateException("transaction " + hash, e);
    }
  }

  @Override
  public void mine(long blocks) {
    long wanted = newest().number() + blocks;
    try {
      waitFor("block " + wanted, TIMEOUT, () -> newest().number() >= wanted);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(10, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    rpc.close();
  }

  /** Returns the first of {@code PORTS} consecutive free ports. */
  private static int freePorts() throws IOException {
    int first = TestPorts.free();
    while (!IntStream.range(first, first + PORTS).allMatch(BftNode::isFree)) {
      first = TestPorts.free();
    }
    return first;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException | IllegalArgumentException taken) {
      return false;
    }
  }
}
