package dev.mallard.testnet.app;

import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.process.Await;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A shutdown hook that stops a network and deletes its files when the JVM is terminated (Ctrl-C,
 * SIGTERM). Call {@link #release} once the network has been stopped, or if it should keep running
 * after this process exits.
 */
final class NetworkShutdownHook {
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(2);

  private final AtomicReference<Optional<LocalNetwork>> guarded =
      new AtomicReference<>(Optional.empty());

  private final PrintWriter err;

  /**
   * Registers the hook, which does nothing until a network is passed to {@link #guard}. The hook
   * reports its actions to {@code err}.
   */
  NetworkShutdownHook(PrintWriter err) {
    this.err = err;
    Runtime.getRuntime().addShutdownHook(new Thread(this::stopNetwork, "end-of-network"));
  }

  void guard(LocalNetwork network) {
    guarded.set(Optional.of(network));
  }

  void release() {
    guarded.set(Optional.empty());
  }

  private void stopNetwork() {
    guarded.getAndSet(Optional.empty()).ifPresent(this::stopNetwork);
  }

  private void stopNetwork(LocalNetwork network) {
    err.println("stopping the network in " + network.folder().root());
    network.close();
    NetworkFolder folder = network.folder();
    // The removal is retried, because other threads keep running during JVM shutdown and may
    // still write files to the folder.
    Await.failure(REMOVAL_TIMEOUT, Await.POLL, () -> tryRemove(folder))
        .filter(error -> !error.isEmpty())
        .ifPresent(error -> err.println("cannot remove " + folder.root() + error));
  }

  private static boolean tryRemove(NetworkFolder folder) throws IOException {
    folder.remove();
    return !Files.exists(folder.logs());
  }
}
