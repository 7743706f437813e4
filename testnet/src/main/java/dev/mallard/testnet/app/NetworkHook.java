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
 * Ends a network when this program is ended (Ctrl-C, SIGTERM), and leaves nothing of it behind.
 * {@link #release} once the network may outlive the program, or has been ended.
 */
final class NetworkHook {
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(2);

  private final AtomicReference<Optional<LocalNetwork>> guarded =
      new AtomicReference<>(Optional.empty());

  private final PrintWriter err;

  /** A hook that guards nothing yet, and says on {@code err} what it does. */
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
    // What was being written when the signal came may appear once more.
    Await.failure(REMOVAL_TIMEOUT, Await.POLL, () -> isRemoved(folder))
        .filter(error -> !error.isEmpty())
        .ifPresent(error -> err.println("cannot remove " + folder.root() + error));
  }

  private static boolean isRemoved(NetworkFolder folder) throws IOException {
    folder.remove();
    return !Files.exists(folder.logs());
  }
}
