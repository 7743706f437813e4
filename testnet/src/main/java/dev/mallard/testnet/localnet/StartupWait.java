package dev.mallard.testnet.localnet;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Waits for a step of a chain's start, and fails at once if one of its processes exits. */
final class StartupWait {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Duration POLL = Duration.ofMillis(500);

  private StartupWait() {}

  /** On a timeout, {@code otherwise} completes the sentence "chain 7 …". */
  static void until(
      LocalChain chain, NetworkFolder folder, String otherwise, BooleanSupplier condition)
      throws StartFailedException {
    boolean held =
        Await.until(TIMEOUT, POLL, () -> chain.ended().isPresent() || condition.getAsBoolean());
    Optional<NetworkState.Running> ended = chain.ended();
    if (ended.isPresent()) {
      throw BftChain.failure(ended.get(), "ended while starting");
    }
    if (!held) {
      throw new StartFailedException(
          "chain " + chain.id() + " " + otherwise + "; its logs are in " + folder.logs());
    }
  }
}
