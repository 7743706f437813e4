package dev.mallard.testnet.localnet;

import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;

/** A real chain of a local network, as the one who starts it sees it. */
public interface LocalChain {
  /** The chain id. */
  RsmId id();

  /** Its processes: those that all validators share, or one beside each, in index order. */
  List<NetworkState.ChainNode> nodes();

  /** Waits until every process answers. */
  void awaitUp() throws StartFailedException;

  /** The first of its processes that has ended. */
  default Optional<NetworkState.Running> ended() {
    return nodes().stream()
        .map(NetworkState.ChainNode::process)
        .filter(process -> process.attach().isEmpty())
        .findFirst();
  }

  /** Hears of each process before it answers, so that it is stopped whatever happens. */
  @FunctionalInterface
  interface OnStarted {
    /** The process runs. */
    void onStarted(ChildProcess process) throws StartFailedException;
  }
}
