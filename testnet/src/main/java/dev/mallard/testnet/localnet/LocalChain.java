package dev.mallard.testnet.localnet;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.NetworkState.ChainNode;
import dev.mallard.testnet.localnet.NetworkState.Running;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A real chain of a local network: starts its processes, and waits while they come up. */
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

  /** Hears of each process before it answers, so that it is stopped whatever happens. */
  @FunctionalInterface
  public interface OnStarted {
    /** The process runs. */
    void onStarted(ChildProcess process) throws IOException;
  }

  /** Starts its processes, and waits only where one needs another. */
  abstract void launch() throws IOException;

  /** Waits until every process answers. */
  abstract void awaitUp() throws IOException;

  /** The chain id. */
  public RsmId id() {
    return id;
  }

  /** Its processes: those that all validators share, or one beside each, in index order. */
  public List<ChainNode> nodes() {
    return List.copyOf(nodes);
  }

  /** The folder of its keys and blocks. */
  Path home() {
    return folder.chains().resolve(id.toString());
  }

  /** Of one of its processes. */
  String name(Object part) {
    return "chain-" + id + "-" + part;
  }

  Running start(String name, List<String> command, Path workingFolder) throws IOException {
    ChildProcess process = ChildProcess.start(name, command, workingFolder, folder.log(name));
    onStarted.onStarted(process);
    return Running.of(process);
  }

  /**
   * Waits until all its nodes have reached a step of the start, and fails at once if one exits.
   *
   * @param otherwise on a timeout, completes the sentence "chain 7 …"
   */
  void await(String otherwise, Predicate<ChainNode> isThere) throws StartFailedException {
    boolean held =
        Await.until(
            START_TIMEOUT, POLL, () -> ended().isPresent() || nodes.stream().allMatch(isThere));
    if (ended().isPresent()) {
      throw StartFailedException.of(ended().get(), "ended while starting");
    }
    if (!held) {
      Running late =
          nodes.stream().filter(isThere.negate()).findFirst().orElse(nodes.getFirst()).process();
      String logs = "its logs are in " + folder.logs() + "; that of " + late.name() + " ends:\n";
      throw new StartFailedException(
          "chain " + id + " " + otherwise + "; " + logs + late.logTail());
    }
  }

  private Optional<Running> ended() {
    return nodes.stream()
        .map(ChainNode::process)
        .filter(process -> process.attach().isEmpty())
        .findFirst();
  }
}
