package dev.mallard.testnet.localnet;

import dev.mallard.certify.Protection;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.client.NodeApi;
import dev.mallard.testnet.localnet.NetworkState.ChainNode;
import dev.mallard.testnet.localnet.NetworkState.Node;
import dev.mallard.testnet.localnet.NetworkState.Running;
import dev.mallard.testnet.localnet.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A running network: chains, and a bridge node process for each of their validators. Closing it
 * ends every process by its id.
 */
public final class LocalNetwork implements AutoCloseable {
  private static final Duration RESUME_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(3);

  private final NetworkFolder folder;
  private final HttpClient http = NodeApi.newHttpClient();
  private final AtomicBoolean closed = new AtomicBoolean();

  /** What this program has started, by name; the state may not know it yet. */
  private final Map<String, ChildProcess> started = new LinkedHashMap<>();

  private NetworkState state;

  LocalNetwork(NetworkFolder folder, NetworkState state) {
    this.folder = folder;
    this.state = state;
  }

  /**
   * A network that another program started, to look at and talk to, and to end and restart parts of
   * it. {@link #close} would end them all.
   *
   * @throws IOException if there is none in the folder
   */
  public static LocalNetwork view(NetworkFolder folder) throws IOException {
    String remedy = "start one with `mallard testnet up` or name its folder with --dir";
    NetworkState state =
        NetworkStateFile.read(folder)
            .orElseThrow(() -> new IOException("no network in " + folder.root() + "; " + remedy));
    return new LocalNetwork(folder, state);
  }

  /**
   * As {@link #view}, of a network that is whole.
   *
   * @throws IOException also if a part of it has ended
   */
  public static LocalNetwork adopt(NetworkFolder folder) throws IOException {
    LocalNetwork network = view(folder);
    for (Running process : network.state.processes()) {
      if (process.attach().isEmpty()) {
        String remedy = "start it with `mallard testnet restart " + process.name() + "`";
        throw new IOException(
            process.name() + " has ended, its log is " + process.log() + "; " + remedy);
      }
    }
    return network;
  }

  /**
   * This network, for a command that needs contracts.
   *
   * @throws IOException if one of its chains has none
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

  /** Where it lives. */
  public NetworkFolder folder() {
    return folder;
  }

  /** What runs now. */
  public synchronized NetworkState state() {
    return state;
  }

  private synchronized Side side(int side) {
    return state.sides().get(side);
  }

  /** Waits for up to three minutes; the exception names what for, and the last failure. */
  public void await(String what, Await.Condition condition) throws IOException {
    await(what, WAIT_TIMEOUT, Await.POLL, condition);
  }

  /** The same with another timeout, and another pause between polls. */
  public void await(String what, Duration timeout, Duration poll, Await.Condition condition)
      throws IOException {
    Optional<String> failure = Await.failure(timeout, poll, () -> isClosed() || condition.holds());
    if (isClosed()) {
      throw new IOException("stopped");
    }
    if (failure.isPresent()) {
      throw new IOException("timed out waiting for " + what + failure.get());
    }
  }

  // --- bridge nodes ---

  /** The REST interface of a node. */
  public NodeApi api(Node node) {
    return new NodeApi(node.restUrl(), http);
  }

  /** The process of a node that this program has started, or that runs. */
  public synchronized ChildProcess process(int side, int index) {
    Running process = side(side).nodes().get(index).process();
    ChildProcess own = started.get(process.name());
    return own != null ? own : process.attach().orElseThrow();
  }

  /** Ends a node as a power cut would. */
  public void killNode(int side, int index) {
    side(side).nodes().get(index).process().kill();
  }

  /** Cuts a running node off from all its peers; its chain and REST stay with it. */
  public void partition(int side, int index) throws IOException {
    new NodeCut(this, side(side).nodes().get(index)).begin();
  }

  /** Ends a partition; the node's peers are back within some seconds. */
  public void heal(int side, int index) throws IOException {
    new NodeCut(this, side(side).nodes().get(index)).heal();
  }

  /**
   * Gives a chain one more node, with a key of its own. {@link #restartNode} starts it; it waits
   * until something is bonded for the key.
   *
   * @param stake that it will have
   */
  public synchronized Node addNode(int side, BigInteger stake) throws IOException {
    Side here = side(side);
    int index = here.nodes().size();
    NodeFiles files = new NodeFiles(folder, new SecureRandom());
    ValidatorKeys keys = ValidatorKeys.generate(files.random());
    Node added = files.plan(here, index, stake, keys, FreePorts.pick(2));
    files.write(here, state.others(here), added, keys, 0); // later ones may not be validators yet
    saveSide(side, here.withNode(index, added));
    return added;
  }

  /** Starts a node again; one that runs is ended first. Does not wait until it is ready. */
  public void restartNode(int side, int index) throws IOException {
    restartNode(side, index, JavaCommand.MAIN);
  }

  /**
   * As above, as another program.
   *
   * @param main its class, on the class path of this one; its arguments are a node's
   */
  public synchronized void restartNode(int side, int index, String main) throws IOException {
    Node node = side(side).nodes().get(index);
    node.process().stop();
    ChildProcess process = NodeStart.process(main, node.name(), Path.of(node.config()), folder);
    onStarted(process);
    saveSide(side, side(side).withNode(index, node.withProcess(process)));
  }

  // --- chains ---

  /**
   * Ends one of a chain's processes as a power cut would.
   *
   * @throws StartFailedException if it could not be started again
   */
  public void killChainNode(int side, int index) throws IOException {
    restartable(side, index).process().kill();
  }

  /** Starts a chain's process again; one that runs is ended first. Does not wait for it. */
  public synchronized void restartChainNode(int side, int index) throws IOException {
    ChainNode node = restartable(side, index);
    node.process().stop();
    ChildProcess process = launch(node.process().name(), node.command());
    saveSide(side, side(side).withChainNode(index, node.withProcess(process)));
  }

  /** Gives a BFT chain one more node, of which its operator can make a validator. */
  public synchronized void addChainNode(int side) throws IOException {
    Side here = side(side);
    ChainNode added = BftNewcomer.start(here, folder, this::onStarted);
    saveSide(side, here.withChainNode(here.chainNodes().size(), added));
  }

  /**
   * Replaces a dead member of an etcd cluster and its dead node by ones with empty disks, new ports
   * and a new key. Returns when an epoch has begun with them.
   *
   * @param living index of a member that runs
   */
  public void replaceMember(int side, int index, int living, Protection protection)
      throws IOException {
    Side before = side(side);
    ChainNode member =
        EtcdChain.replace(this, before.id(), before.chainNodeOf(index), before.chainNodeOf(living));
    NodeFiles files = new NodeFiles(folder, new SecureRandom());
    ValidatorKeys keys = ValidatorKeys.generate(files.random());
    Node node = files.plan(before, index, BigInteger.ONE, keys, FreePorts.pick(2));
    Side after = before.withChainNode(index, member).withNode(index, node);
    saveSide(side, after);
    NetworkFolder.deleteTree(folder.node(node.name()));
    files.write(after, state().others(after), node, keys, protection);
    restartNode(side, index);
    try (LedgerDesk desk = after.openLedger(living)) {
      await(
          "an epoch with the new " + node.name(),
          () ->
              desk.validators().read().entries().stream()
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

  /** Stops a whole chain: no blocks, and no node of it answers. It keeps its blocks. */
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
   * Lets a chain go on that was halted, and starts what has ended of it. Returns when all its nodes
   * answer.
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
        RESUME_TIMEOUT, () -> nodes.stream().allMatch(node -> resumed.height(node).isPresent()))) {
      throw new StartFailedException(
          "chain "
              + side(side).chainId()
              + " does not answer "
              + RESUME_TIMEOUT.toSeconds()
              + " s after it was resumed; its logs are in "
              + folder.logs());
    }
  }

  // --- processes ---

  /** Starts a program that ends with the network at the latest. */
  public ChildProcess launch(String name, List<String> command) throws IOException {
    ChildProcess process = ChildProcess.start(name, command, folder.chains(), folder.log(name));
    onStarted(process);
    return process;
  }

  /** A process of the network runs; it may not answer yet. */
  synchronized void onStarted(ChildProcess process) throws IOException {
    started.put(process.name(), process);
    if (closed.get()) { // what starts while all is being stopped would outlive it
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

  /** Whether {@link #close} was called: what fails from then on fails because of that. */
  public boolean isClosed() {
    return closed.get();
  }

  /** Ends all processes; the folder stays. May be called twice and from a shutdown hook. */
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
    NetworkStop.stop(state(), List.copyOf(all.values()));
    http.close();
  }
}
