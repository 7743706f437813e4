package dev.mallard.testnet.harness.state;

import dev.mallard.testnet.harness.process.ChildProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Shuts down local networks. */
public final class NetworkShutdown {
  private NetworkShutdown() {}

  /**
   * Asks all processes to stop at once, then waits for each and kills any that does not exit in
   * time.
   */
  public static void stop(List<ChildProcess> processes) {
    processes.forEach(ChildProcess::requestStop);
    processes.forEach(ChildProcess::close);
  }

  /**
   * Stops a network's processes. The chain nodes of etcd and CometBFT chains are killed outright,
   * because an etcd leader that shuts down gracefully would wait 7 s for a successor.
   */
  public static void stop(NetworkState state, List<ChildProcess> processes) {
    state.ledgers().stream()
        .flatMap(side -> side.chainNodes().stream())
        .forEach(member -> member.process().kill());
    stop(processes);
  }

  /**
   * Stops the remaining processes of the network in a folder, and removes the network's files.
   *
   * @return the number of processes stopped, or empty if the folder holds no network
   */
  public static Optional<Integer> down(NetworkFolder folder) throws IOException {
    Optional<NetworkState> state = NetworkStateFile.read(folder);
    if (state.isEmpty()) {
      return Optional.empty();
    }
    List<ChildProcess> running =
        state.get().processes().stream().flatMap(process -> process.attach().stream()).toList();
    stop(state.get(), running);
    folder.remove();
    return Optional.of(running.size());
  }
}
