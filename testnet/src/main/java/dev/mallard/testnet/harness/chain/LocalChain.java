package dev.mallard.testnet.harness.chain;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Running;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A real chain of a local network. It starts its processes and waits until they respond. */
public abstract class LocalChain {
  static final String LOOPBACK = "127.0.0.1:";

  private static final Duration START_TIMEOUT = Duration.ofMinutes(4);
  private static final Duration POLL = Duration.ofMillis(100);

  final NetworkFolder folder;
  final List<ChainNode> nodes = new ArrayList<>();
  private final RsmId id;
  private final OnStarted onStarted;

  LocalChain(RsmId id, NetworkFolder folder, OnStarted onStarted) {
    this.id = id;
    this.folder = folder;
    this.onStarted = onStarted;
  }

  /**
   * Starts the chain's processes. They may not respond yet when this method returns; {@link
   * #awaitUp} waits for that.
   */
  public abstract void launch() throws IOException;

  /**
   * Waits until the launched chain responds to requests. Some chains also wait for a first block.
   */
  public abstract void awaitUp() throws IOException;

  public RsmId id() {
    return id;
  }

  /**
   * Returns the chain's processes. BFT, Besu, CometBFT and etcd chains have one per validator, in
   * index order. On other chains, the number of processes does not depend on the bridge's
   * validators.
   */
  public List<ChainNode> nodes() {
    return List.copyOf(nodes);
  }

  /** Returns the folder that holds the chain's keys and blocks. */
  Path home() {
    return folder.chains().resolve(id.toString());
  }

  /** Returns the name of one of the chain's processes. */
  String name(Object part) {
    return "chain-" + id + "-" + part;
  }

  Running start(String name, List<String> command, Path workingFolder) throws IOException {
    ChildProcess process = ChildProcess.start(name, command, workingFolder, folder.log(name));
    onStarted.onStarted(process);
    return Running.of(process);
  }

  /**
   * Waits until all chain nodes have reached a startup step. Fails immediately if a node exits.
   *
   * @param failureText the text that follows the chain's id in the timeout message, such as
   *     "produces no blocks"
   */
  void await(String failureText, Predicate<ChainNode> hasReachedStep) throws StartFailedException {
    boolean held =
        Await.until(
            START_TIMEOUT,
            POLL,
            () -> exitedProcess().isPresent() || nodes.stream().allMatch(hasReachedStep));
    if (exitedProcess().isPresent()) {
      throw exitedProcess().get().startFailure("exited during start-up");
    }
    if (!held) {
      Running late =
          nodes.stream()
              .filter(hasReachedStep.negate())
              .findFirst()
              .orElse(nodes.getFirst())
              .process();
      String logs =
          "its logs are in " + folder.logs() + "; the log of " + late.name() + " ends with:\n";
      throw new StartFailedException(
          "chain " + id + " " + failureText + "; " + logs + late.logTail());
    }
  }

  private Optional<Running> exitedProcess() {
    return nodes.stream()
        .map(ChainNode::process)
        .filter(process -> process.attach().isEmpty())
        .findFirst();
  }
}
