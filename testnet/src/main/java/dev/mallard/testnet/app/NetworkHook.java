package dev.mallard.testnet.app;

import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A shutdown hook that stops a network and deletes its files when the JVM is terminated (Ctrl-C,
 * SIGTERM). Call {@link #release} once the network has been stopped, or may outlive this process.
 */
final class NetworkHook {
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(2);

  private final AtomicReference<Optional<LocalNetwork>> guarded =
      new AtomicReference<>(Optional.empty());

  private final PrintWriter err;

  /**
   * Registers the hook, which guards no network yet. The hook reports its actions to {@code err}.
   */
  NetworkHook(PrintWriter err) {
    this.err = err;
    Runtime.getRuntime().addShutdownHook(new Thread(this::end, "end-of-network"));
  }

  void guard(LocalNetwork network) {
    guarded.set(Optional.of(network));
  }

  void release() {
    guarded.set(Optional.empty());
  }

  private void end() {
    guarded.getAndSet(Optional.empty()).ifPresent(this::end);
  }

  private void end(LocalNetwork network) {
    err.println("stopping the network in " + network.folder().root());
    network.close();
    NetworkFolder folder = network.folder();
    // The removal is retried, because a file that was being written when the signal arrived may
    // reappear.
    Await.failure(REMOVAL_TIMEOUT, Await.POLL, () -> isRemoved(folder))
        .filter(error -> !error.isEmpty())
        .ifPresent(error -> err.println("cannot remove " + folder.root() + error));
  }

  private static boolean isRemoved(NetworkFolder folder) throws IOException {
    folder.remove();
    return !Files.exists(folder.logs());
  }
}
