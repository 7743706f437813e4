package dev.mallard.testnet.harness.chain;

import static dev.mallard.fixture.Waiter.waitForProcess;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.toolchain.EthPrograms;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A geth process for one test, before or after the Amsterdam fork. It makes a block for each
 * transaction and at least one a second, and each block is final at once. Anvil's first 20 accounts
 * are funded.
 */
public final class Geth implements AutoCloseable {
  /** The state of the Amsterdam fork. Until it is active, the chain has Osaka's rules. */
  public enum Fork {
    UNSCHEDULED,
    /** Geth knows the fork's time, which is an hour away. */
    SCHEDULED,
    ACTIVE
  }

  private static final Duration FORK_NOTICE = Duration.ofHours(1);
  private static final long POLL_MILLIS = 25;

  private final long id;
  private final GethHome home;
  private final EvmNode rpc;
  private final EngineDriver driver;
  private final ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor();
  private ChildProcess process;
  private OptionalLong forkTime;
  private long secondsAhead;
  private long lastMined;
  private boolean isMining = true;
  private @Nullable IOException failure;

  private Geth(long id, GethHome home, OptionalLong forkTime) throws IOException {
    this.id = id;
    this.home = home;
    this.forkTime = forkTime;
    this.rpc = new EvmNode(home.rpcUrl());
    this.driver = new EngineDriver(home);
    this.process = launch();
  }

  /** Starts geth in a new subfolder, after building it if it is not cached. */
  public static Geth start(Path folder, long id, Fork fork) throws IOException {
    Path program = EthPrograms.ensureGethBuilt(BftChainTest::printProgress, _ -> {});
    OptionalLong forkTime =
        switch (fork) {
          case UNSCHEDULED -> OptionalLong.empty();
          case SCHEDULED -> OptionalLong.of(Instant.now().plus(FORK_NOTICE).getEpochSecond());
          case ACTIVE -> GethHome.AT_GENESIS;
        };
    GethHome home = GethHome.create(program, folder.resolve("geth-" + id), new RsmId(id), forkTime);
    Geth geth = new Geth(id, home, forkTime);
    try {
      geth.mine();
    } catch (IOException failure) {
      geth.close();
      throw failure;
    }
    var _ = geth.miner.scheduleWithFixedDelay(geth::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    return geth;
  }

  public URI url() {
    return home.rpcUrl();
  }

  public EvmNode rpc() {
    return rpc;
  }

  /** Opens a new connection to the chain, which the caller must close. */
  public ChainClient client() {
    return ChainClient.open(id, url().toString());
  }

  /** Restarts geth with the fork scheduled, as an operator does who installs a new release. */
  public synchronized void scheduleFork() throws IOException {
    forkTime = OptionalLong.of(time() + FORK_NOTICE.toSeconds());
    process.close();
    process = launch();
    mine();
  }

  /** Moves the chain's clock to the scheduled fork, and makes the first block under its rules. */
  public synchronized void crossFork() throws IOException {
    skip(Duration.ofSeconds(Math.max(0, forkTime.orElseThrow() - time())));
  }

  /** Moves the chain's clock forward, and makes a block. */
  public synchronized void skip(Duration duration) throws IOException {
    secondsAhead = time() + duration.toSeconds() - Instant.now().getEpochSecond();
    mine();
  }

  /** Turns automatic blocks off or on. While they are off, transactions stay in the pool. */
  public synchronized void setMining(boolean isOn) {
    isMining = isOn;
  }

  public boolean hasPendingTransactions() throws IOException {
    return driver.hasPendingTransactions();
  }

  /** Makes one block. */
  public synchronized void mine() throws IOException {
    lastMined = Instant.now().getEpochSecond();
    driver.produce(lastMined + secondsAhead);
    driver.finalizeNewest();
  }

  /**
   * Stops geth.
   *
   * @throws IOException if an automatic block could not be made
   */
  @Override
  public void close() throws IOException {
    miner.close();
    synchronized (this) {
      process.close();
      if (failure != null) {
        throw new IOException("geth made no block: " + process.logTail(), failure);
      }
    }
  }

  private long time() throws IOException {
    return rpc.block("latest").orElseThrow().timestampSeconds();
  }

  private synchronized void poll() {
    try {
      if (isMining
          && (Instant.now().getEpochSecond() > lastMined || driver.hasPendingTransactions())) {
        mine();
      }
    } catch (IOException failed) {
      failure = failed;
    }
  }

  private ChildProcess launch() throws IOException {
    ChildProcess geth =
        ChildProcess.start(
            "chain-" + id,
            home.command(forkTime, "eth,net,web3,txpool,debug,testing"),
            home.folder(),
            home.folder().resolve("geth.log"));
    try {
      waitForProcess("geth to respond", Duration.ofMinutes(1), () -> rpc.chainId() == id);
    } catch (AssertionError | RuntimeException failed) {
      geth.close();
      throw new StartFailedException("geth did not start: " + geth.logTail(), failed);
    }
    return geth;
  }
}
