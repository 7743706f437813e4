package dev.mallard.testnet.harness.chain;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Running;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A local EVM chain run by anvil, with one-second blocks and finality a few blocks deep.
 * Transactions are mined instantly until {@link #startClock} is called.
 */
public final class AnvilChain extends ContractChain implements AutoCloseable {
  /**
   * How far the genesis block is backdated. Instantly mined blocks are stamped one second apart, so
   * without backdating, deploying the contracts would put the chain's clock ahead of the wall
   * clock.
   */
  private static final Duration GENESIS_AGE = Duration.ofHours(1);

  /**
   * The number of blocks whose states, transactions and logs a pruned chain keeps. Anvil omits
   * older logs without an error. A bridge node that starts more than this many blocks after the
   * last delivery therefore reports a faulty RPC endpoint until the next delivery.
   */
  private static final int RETAINED_BLOCKS = 256;

  private final int port;
  private final int slotsInAnEpoch;
  private final int accounts;
  private final boolean isPruned;

  /**
   * Creates the chain without launching it.
   *
   * @param port the RPC port, or 0 to pick a free port at launch
   * @param slotsInAnEpoch the number of blocks per consensus epoch; finality is two epochs behind
   *     the head
   * @param accounts the number of funded accounts, derived from anvil's well-known test mnemonic
   * @param isPruned whether to discard old history; otherwise anvil keeps all transactions in
   *     memory, and writes old states to the network's folder
   */
  public AnvilChain(
      RsmId id,
      int port,
      int slotsInAnEpoch,
      int accounts,
      boolean isPruned,
      NetworkFolder folder,
      OnStarted onStarted) {
    super(id, folder, onStarted);
    this.port = port;
    this.slotsInAnEpoch = slotsInAnEpoch;
    this.accounts = accounts;
    this.isPruned = isPruned;
  }

  /** Starts the single anvil process, which keeps its blocks in memory. */
  @Override
  public void launch() throws IOException {
    int rpc = port == 0 ? FreePorts.pick(1).getFirst() : port;
    List<String> command =
        new ArrayList<>(
            List.of(
                binary().toString(),
                "--host=127.0.0.1",
                "--port=" + rpc,
                "--chain-id=" + id(),
                "--slots-in-an-epoch=" + slotsInAnEpoch,
                "--accounts=" + accounts,
                "--balance=1000000",
                "--timestamp=" + Instant.now().minus(GENESIS_AGE).getEpochSecond(),
                // Anvil leaves its old states behind, by default in the home folder.
                "--cache-path=states-" + id(),
                "--quiet"));
    if (isPruned) {
      command.add("--prune-history=" + RETAINED_BLOCKS);
      command.add("--transaction-block-keeper=" + RETAINED_BLOCKS);
    }
    Running process = start("chain-" + id(), command, folder.chains());
    nodes.add(
        new ChainNode("http://" + LOOPBACK + rpc, "ws://" + LOOPBACK + rpc, List.of(), process));
  }

  @Override
  public void awaitUp() throws IOException {
    await("did not come up on port " + rpcUrl().getPort(), node -> node.blockNumber().isPresent());
  }

  /** Switches to mining one block per second, with or without transactions. */
  @Override
  public void startClock() throws IOException {
    callRpc("evm_setTime", Instant.now().getEpochSecond());
    callRpc("evm_setIntervalMining", 1);
  }

  /** Mines enough blocks to finalize all existing blocks. */
  @Override
  public void makeFinal() throws IOException {
    callRpc("anvil_mine", 2 * slotsInAnEpoch + 1);
  }

  @Override
  public void fund(List<String> recipients) throws IOException {
    for (String account : recipients) {
      callRpc("anvil_setBalance", account, "0x3635c9adc5dea00000");
    }
  }

  private void callRpc(String method, Object... params) throws StartFailedException {
    try {
      new EvmNode(rpcUrl()).order(method, params);
    } catch (IOException e) {
      throw new StartFailedException("chain " + id() + ": " + method + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.process().stop());
  }

  /**
   * Returns the path of the anvil binary that npm installed for the contracts. It is under {@code
   * contracts-abi/node_modules} in the repository.
   */
  public static Path binary() throws StartFailedException {
    boolean isMac = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("mac");
    boolean isArm = System.getProperty("os.arch", "").contains("aarch64");
    String platform = (isMac ? "darwin" : "linux") + (isArm ? "-arm64" : "-amd64");
    String remedy =
        "run `./mvnw -DskipTests package` in the repository, it installs it from npm (for "
            + platform
            + ")";
    return Checkout.find("contracts-abi/node_modules/@foundry-rs/anvil-" + platform + "/bin/anvil")
        .orElseThrow(() ->
            new StartFailedException(
                "anvil is not installed under " + Checkout.home() + "; " + remedy));
  }
}
