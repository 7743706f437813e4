package dev.mallard.testnet.localnet;

import dev.mallard.setup.ChainClient;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A real chain of a local network, as the one who starts it sees it. */
public interface LocalChain {
  /** The chain id. */
  RsmId id();

  /** Its processes: those that all validators share, or one beside each, in index order. */
  List<NetworkState.ChainNode> nodes();

  /** Waits until every process answers and there are blocks. */
  void awaitUp() throws StartFailedException;

  /** Gives each account a thousand coins for gas. */
  void fund(List<String> accounts) throws IOException, StartFailedException;

  /** Returns when all blocks so far are final. */
  void makeFinal() throws StartFailedException;

  /** The contracts are there: from now on blocks come at the chain's own pace. */
  void startClock() throws StartFailedException;

  /** Where it is reached by who has no node of its own. */
  default URI rpcUrl() {
    return URI.create(nodes().getFirst().rpcUrl());
  }

  /** A new connection to it, to be closed. */
  default ChainClient client() {
    return ChainClient.open(id().value(), rpcUrl().toString());
  }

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
