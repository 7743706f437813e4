package dev.mallard.testnet.localnet;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A real EVM chain on this machine: anvil, one-second blocks, finality a few blocks deep. */
public final class AnvilChain implements ContractChain, AutoCloseable {
  private static final Duration START_PATIENCE = Duration.ofSeconds(30);

  /**
   * How old the first block is. Blocks mined at once are stamped a second apart, so a chain that
   * began now would have run ahead of the clock when its contracts are there.
   */
  private static final Duration PAST = Duration.ofHours(1);

  private final RsmId id;
  private final int port;
  private final int slotsInAnEpoch;
  private final ChildProcess process;
  private final EvmNode node;

  private AnvilChain(RsmId id, int port, int slotsInAnEpoch, ChildProcess process) {
    this.id = id;
    this.port = port;
    this.slotsInAnEpoch = slotsInAnEpoch;
    this.process = process;
    this.node = new EvmNode(url(port));
  }

  /** Starts a chain and waits until it answers; the rest as in {@link #launch}. */
  public static AnvilChain start(
      RsmId id,
      int port,
      int slotsInAnEpoch,
      int accounts,
      Path folder,
      Path log,
      OnStarted onStarted)
      throws StartFailedException {
    AnvilChain chain = launch(id, port, slotsInAnEpoch, accounts, folder, log, onStarted);
    chain.awaitUp();
    return chain;
  }

  /**
   * Starts a chain. Blocks are mined at once until {@link #startClock}.
   *
   * @param slotsInAnEpoch finality is two epochs behind: twice as many blocks
   * @param accounts funded accounts, derived from anvil's well-known test mnemonic
   */
  static AnvilChain launch(
      RsmId id,
      int port,
      int slotsInAnEpoch,
      int accounts,
      Path folder,
      Path log,
      OnStarted onStarted)
      throws StartFailedException {
    ChildProcess process =
        ChildProcess.start(
            "chain-" + id,
            List.of(
                binary().toString(),
                "--host",
                "127.0.0.1",
                "--port",
                Integer.toString(port),
                "--chain-id",
                id.toString(),
                "--slots-in-an-epoch",
                Integer.toString(slotsInAnEpoch),
                "--accounts",
                Integer.toString(accounts),
                "--balance",
                "1000000",
                "--timestamp",
                Long.toString(Instant.now().minus(PAST).getEpochSecond()),
                "--quiet"),
            folder,
            log);
    onStarted.onStarted(process);
    return new AnvilChain(id, port, slotsInAnEpoch, process);
  }

  @Override
  public void awaitUp() throws StartFailedException {
    boolean up =
        Await.until(
            START_PATIENCE,
            () -> !process.isAlive() || nodes().getFirst().blockNumber().isPresent());
    if (!up || !process.isAlive()) {
      close();
      throw new StartFailedException(
          "chain "
              + id
              + " did not come up on port "
              + port
              + "; its log is "
              + process.log()
              + ", which ends:\n"
              + process.logTail());
    }
  }

  /** From now on one block a second, whether there are transactions or not. */
  @Override
  public void startClock() throws StartFailedException {
    order("evm_setTime", Instant.now().getEpochSecond());
    order("evm_setIntervalMining", 1);
  }

  /** Mines so many blocks that all before them are final. */
  @Override
  public void makeFinal() throws StartFailedException {
    order("anvil_mine", 2 * slotsInAnEpoch + 1);
  }

  @Override
  public void fund(List<String> accounts) throws StartFailedException {
    for (String account : accounts) {
      order("anvil_setBalance", account, "0x3635c9adc5dea00000");
    }
  }

  private void order(String method, Object... params) throws StartFailedException {
    try {
      node.order(method, params);
    } catch (IOException e) {
      throw new StartFailedException("chain " + id + ": " + method + ": " + e.getMessage(), e);
    }
  }

  @Override
  public RsmId id() {
    return id;
  }

  /** Its JSON-RPC address. */
  @Override
  public URI rpcUrl() {
    return url(port);
  }

  /** The only process; it keeps its blocks in memory. */
  @Override
  public List<NetworkState.ChainNode> nodes() {
    return List.of(
        new NetworkState.ChainNode(
            rpcUrl().toString(),
            "ws://127.0.0.1:" + port,
            List.of(),
            NetworkState.Running.of(process)));
  }

  @Override
  public void close() {
    process.close();
  }

  private static URI url(int port) {
    return URI.create("http://127.0.0.1:" + port);
  }

  /**
   * The binary that npm installed with the contracts; the launcher says where the repository is.
   */
  static Path binary() throws StartFailedException {
    String os =
        System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("mac")
            ? "darwin"
            : "linux";
    String arch = System.getProperty("os.arch", "").contains("aarch64") ? "arm64" : "amd64";
    Optional<Path> binary =
        Checkout.find(
            "contracts-abi/node_modules/@foundry-rs/anvil-" + os + "-" + arch + "/bin/anvil");
    if (binary.isPresent()) {
      return binary.get();
    }
    throw new StartFailedException(
        "anvil is not installed below "
            + Checkout.home()
            + "; run `./mvnw -DskipTests package` in the repository, it installs it from npm (for "
            + os
            + "-"
            + arch
            + ")");
  }
}
