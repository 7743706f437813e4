package dev.mallard.testnet.harness;

import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.testnet.harness.chain.BesuChain;
import dev.mallard.testnet.harness.chain.BftChain;
import dev.mallard.testnet.harness.chain.EtcdChain;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.NodeFiles;
import dev.mallard.testnet.harness.node.NodeProgram;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkShutdown;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Running;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.harness.state.NetworkStateFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A running local network: its chains, and one bridge node process per validator. Closing it stops
 * every process by its id.
 */
public final class LocalNetwork implements AutoCloseable {
  private static final Duration RESUME_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(3);

  private final NetworkFolder folder;
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * The processes that this program has started, by name. The saved state may not list them yet.
   */
  private final Map<String, ChildProcess> started = new LinkedHashMap<>();

  private NetworkState state;

  LocalNetwork(NetworkFolder folder, NetworkState state) {
    this.folder = folder;
    this.state = state;
  }

  /**
   * Opens a network that another program started, to query it and to stop or restart its processes.
   * Do not call {@link #close} on the result unless the whole network is meant to stop.
   *
   * @throws IOException if the folder has no network
   */
  public static LocalNetwork view(NetworkFolder folder) throws IOException {
    String remedy = "start one with `mallard testnet up` or name its folder with --dir";
    NetworkState state =
        NetworkStateFile.read(folder)
            .orElseThrow(() -> new IOException("no network in " + folder.root() + "; " + remedy));
    return new LocalNetwork(folder, state);
  }

  /**
   * Opens a network as {@link #view} does, and requires that all its processes are running.
   *
   * @throws IOException if the folder has no network, or a process has exited
   */
  public static LocalNetwork adopt(NetworkFolder folder) throws IOException {
    LocalNetwork network = view(folder);
    for (Running process : network.state.processes()) {
      if (process.attach().isEmpty()) {
        String remedy = "start it with `mallard testnet restart " + process.name() + "`";
        throw new IOException(
            process.name() + " has exited; its log is " + process.log() + "; " + remedy);
      }
    }
    return network;
  }

  /**
   * Returns this network, after checking that all its chains have contracts.
   *
   * @throws IOException if a chain has no contracts
   */
  public LocalNetwork requireContracts() throws IOException {
    List<Side> ledgers = state().ledgers();
    if (!ledgers.isEmpty()) {
      throw new IOException(
          ("this command needs contracts, and chain " + ledgers.getFirst().chainId())
              + " has none; start a network with `mallard testnet up --chains evm`");
    }
    return this;
  }

  /**
   * Returns this network, after checking that all of its chains have the EVM contracts.
   *
   * @throws IOException if a chain lacks them
   */
  public LocalNetwork requireEvmContracts() throws IOException {
    if (state().hasAlgorand()) {
      throw new IOException(
          "this command does not support Algorand; start a network with"
              + " `mallard testnet up --chains evm`");
    }
    return requireContracts();
  }

  public NetworkFolder folder() {
    return folder;
  }

  /** Returns the current state of the network: its chains, contracts and processes. */
  public synchronized NetworkState state() {
    return state;
  }

  /**
   * Returns the given timeout, tripled if the network has an Algorand or Besu chain. The nodes of
   * those chains leave the bridge nodes less CPU time.
   */
  public Duration scaled(Duration timeout) {
    boolean isBusy = state().hasAlgorand() || state().sides().stream().anyMatch(Side::isBesu);
    return isBusy ? timeout.multipliedBy(3) : timeout;
  }

  private synchronized Side side(int side) {
    return state.sides().get(side);
  }

  /**
   * Waits up to three minutes for a condition.
   *
   * @throws IOException if the network is closed, or on a timeout; the timeout's message includes
   *     the description and the last poll's error
   */
  public void await(String description, Await.Condition condition) throws IOException {
    await(description, WAIT_TIMEOUT, Await.POLL, condition);
  }

  /**
   * Waits for a condition with the given timeout and poll interval.
   *
   * @throws IOException if the network is closed, or on a timeout
   */
  public void await(String description, Duration timeout, Duration poll, Await.Condition condition)
      throws IOException {
    Optional<String> failure = Await.failure(timeout, poll, () -> isClosed() || condition.holds());
    if (isClosed()) {
      throw new IOException("stopped");
    }
    if (failure.isPresent()) {
      throw new IOException("timed out waiting for " + description + failure.get());
    }
  }

  // --- bridge nodes ---

  /** Returns a client for a node's REST API. */
  public NodeApi api(Node node) {
    return new NodeApi(node.restUrl());
  }

  /**
   * Returns a bridge node's process. If another program started the node and it has exited, this
   * throws {@code NoSuchElementException}.
   */
  public synchronized ChildProcess process(int side, int index) {
    Running process = side(side).nodes().get(index).process();
    ChildProcess own = started.get(process.name());
    return own != null ? own : process.attach().orElseThrow();
  }

  /** Kills a bridge node with SIGKILL. */
  public void killNode(int side, int index) {
    side(side).nodes().get(index).process().kill();
  }

  /**
   * Partitions a running node from all its peers. Its chain connection and REST API keep working.
   */
  public void partition(int side, int index) throws IOException {
    new NodePartitioner(this, side(side).nodes().get(index)).begin();
  }

  /** Ends a node's partition. Its peers reconnect within some seconds. */
  public void heal(int side, int index) throws IOException {
    new NodePartitioner(this, side(side).nodes().get(index)).heal();
  }

  /**
   * Adds a bridge node with a new key to a chain, without starting it. After {@link #restartNode}
   * starts it, the node stays idle until stake is bonded for its key.
   *
   * @param stake the stake that the node is going to have
   */
  public synchronized Node addNode(int side, BigInteger stake) throws IOException {
    Side chain = side(side);
    int index = chain.nodes().size();
    NodeFiles files = new NodeFiles(folder, new SecureRandom());
    ValidatorKeys keys = ValidatorKeys.generate(files.random());
    Node added = files.plan(chain, index, stake, keys, FreePorts.pick(2));
    // The new node first contacts node 0 of each other chain, because nodes with higher indexes
    // may not be validators yet.
    files.write(chain, state.others(chain), added, keys, 0);
    saveSide(side, chain.withNode(index, added));
    return added;
  }

  /**
   * Restarts a bridge node, stopping it first if it is running. Does not wait until it is ready.
   */
  public void restartNode(int side, int index) throws IOException {
    restartNode(side, index, JavaCommand.MAIN);
  }

  /**
   * Restarts a bridge node with another main class, stopping it first if it is running.
   *
   * @param main the name of a class on this program's class path that accepts a node's arguments
   */
  public void restartNode(int side, int index, String main) throws IOException {
    restartNode(side, index, new NodeProgram.MainClass(main));
  }

  /** Restarts a bridge node with another program, stopping it first if it is running. */
  public synchronized void restartNode(int side, int index, NodeProgram program)
      throws IOException {
    Node node = side(side).nodes().get(index);
    node.process().stop();
    ChildProcess process = program.start(node.name(), Path.of(node.config()), folder);
    onStarted(process);
    saveSide(side, side(side).withNode(index, node.withProcess(process)));
  }

  // --- chains ---

  /**
   * Kills one of a chain's processes with SIGKILL.
   *
   * @throws StartFailedException if the process is of a kind that cannot be restarted; it is then
   *     left running
   */
  public void killChainNode(int side, int index) throws IOException {
    restartable(side, index).process().kill();
  }

  /**
   * Restarts one of a chain's processes, stopping it first if it is running. Does not wait until it
   * responds.
   */
  public synchronized void restartChainNode(int side, int index) throws IOException {
    ChainNode node = restartable(side, index);
    node.process().stop();
    ChildProcess process = launch(node.process().name(), node.command());
    saveSide(side, side(side).withChainNode(index, node.withProcess(process)));
  }

  /**
   * Adds a node to a BFT or Besu chain. It follows the chain, and can become a validator.
   *
   * @throws IOException if the node does not sync; it is then stopped
   */
  public void addChainNode(int side) throws IOException {
    Side chain = side(side);
    List<ChildProcess> unsaved = new ArrayList<>();
    OnStarted track =
        process -> {
          unsaved.add(process);
          onStarted(process);
        };
    try {
      ChainNode added =
          chain.isBesu()
              ? BesuChain.join(chain, folder, track)
              : BftChain.join(chain, folder, track);
      // The node may take a minute to sync, so the lock is held only to record it.
      synchronized (this) {
        saveSide(side, side(side).withChainNode(chain.chainNodes().size(), added));
      }
      unsaved.clear();
    } finally {
      // `testnet down` stops only the processes of the saved state.
      NetworkShutdown.stop(unsaved);
    }
  }

  /**
   * Replaces a dead etcd member and its dead bridge node with new ones that have empty disks, new
   * ports and a new key. Returns once an epoch has begun that includes them.
   *
   * @param liveIndex the index of a running member
   */
  public void replaceMember(int side, int index, int liveIndex, Protection protection)
      throws IOException {
    Side before = side(side);
    ChainNode member =
        EtcdChain.replace(
            before.id(),
            before.chainNodeOf(index),
            before.chainNodeOf(liveIndex),
            folder,
            this::onStarted,
            this::await);
    NodeFiles files = new NodeFiles(folder, new SecureRandom());
    ValidatorKeys keys = ValidatorKeys.generate(files.random());
    Node node = files.plan(before, index, BigInteger.ONE, keys, FreePorts.pick(2));
    Side after = before.withChainNode(index, member).withNode(index, node);
    saveSide(side, after);
    NetworkFolder.deleteTree(folder.node(node.name()));
    files.write(after, state().others(after), node, keys, protection);
    restartNode(side, index);
    try (LedgerDesk client = after.openLedger(liveIndex)) {
      await(
          "an epoch with the new " + node.name(),
          () ->
              client.validators().read().entries().stream()
                  .anyMatch(entry -> entry.endpoint().equals(node.endpoint().toString())));
    }
  }

  private ChainNode restartable(int side, int index) throws IOException {
    ChainNode node = side(side).chainNodes().get(index);
    if (node.command().isEmpty()) {
      throw new StartFailedException(
          node.process().name()
              + " keeps its blocks in memory, so it can only be halted: `mallard testnet halt "
              + side(side).chainId()
              + "`");
    }
    return node;
  }

  /**
   * Halts a whole chain, so that it produces no blocks and none of its nodes responds. Processes
   * that cannot be restarted with their blocks are suspended, and the others are killed.
   */
  public void haltChain(int side) throws IOException {
    for (ChainNode node : side(side).chainNodes()) {
      Optional<ChildProcess> process = node.process().attach();
      if (process.isPresent() && node.command().isEmpty()) {
        process.get().pause();
      } else {
        node.process().kill();
      }
    }
  }

  /**
   * Resumes a halted chain and restarts its exited processes. Returns when all its nodes respond.
   */
  public void resumeChain(int side) throws IOException {
    List<ChainNode> nodes = side(side).chainNodes();
    for (int index = 0; index < nodes.size(); index++) {
      Optional<ChildProcess> process = nodes.get(index).process().attach();
      if (process.isPresent()) {
        process.get().resume();
      } else {
        restartChainNode(side, index);
      }
    }
    Side resumed = side(side);
    if (!Await.until(
        scaled(RESUME_TIMEOUT),
        () -> nodes.stream().allMatch(node -> ChainNodeStatus.height(resumed, node).isPresent()))) {
      throw new StartFailedException(
          "chain "
              + side(side).chainId()
              + " does not respond "
              + scaled(RESUME_TIMEOUT).toSeconds()
              + " s after it was resumed; its logs are in "
              + folder.logs());
    }
  }

  // --- processes ---

  /** Starts a program that is stopped when the network closes, if it is still running. */
  public ChildProcess launch(String name, List<String> command) throws IOException {
    ChildProcess process = ChildProcess.start(name, command, folder.chains(), folder.log(name));
    onStarted(process);
    return process;
  }

  /**
   * Registers a process that has started and may not respond yet, so that it is stopped with the
   * network. If the network is already closed, this stops the process and throws.
   */
  synchronized void onStarted(ChildProcess process) throws IOException {
    started.put(process.name(), process);
    if (closed.get()) {
      // A process that starts during the shutdown would otherwise outlive the network.
      process.close();
      throw new StartFailedException("stopped while " + process.name() + " was starting");
    }
  }

  synchronized void saveSide(int side, Side changed) throws IOException {
    save(state.withSide(side, changed));
  }

  synchronized void saveReady() throws IOException {
    save(new NetworkState(state.format(), true, state.stakes(), state.sides()));
  }

  private void save(NetworkState changed) throws IOException {
    if (closed.get()) {
      throw new IOException("stopped");
    }
    state = changed;
    NetworkStateFile.write(folder, changed);
  }

  /**
   * Returns whether {@link #close} has been called, in which case later failures result from the
   * shutdown.
   */
  public boolean isClosed() {
    return closed.get();
  }

  /**
   * Stops all processes and keeps the folder. It may be called repeatedly, and from a shutdown
   * hook.
   */
  @Override
  public void close() {
    closed.set(true);
    Map<Long, ChildProcess> all = new LinkedHashMap<>();
    synchronized (this) {
      for (Running process : state.processes()) {
        process.attach().ifPresent(running -> all.put(running.pid(), running));
      }
      started.values().forEach(process -> all.put(process.pid(), process));
    }
    NetworkShutdown.stop(state(), List.copyOf(all.values()));
  }
}
