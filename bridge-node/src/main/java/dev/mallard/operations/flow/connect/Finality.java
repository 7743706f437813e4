package dev.mallard.operations.flow.connect;

import dev.mallard.chain.TimedWait;
import dev.mallard.operations.family.Deployment;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Waits until the facts that another chain is about to register can no longer be reorganized. */
record Finality(Dialog dialog) {
  /** How long to wait for finality. Ethereum finalizes a block in 13 to 19 minutes. */
  private static final Duration TIMEOUT = Duration.ofMinutes(45);

  private static final String REMEDY =
      ": check that the chain finalizes blocks, then repeat this command";

  /** Waits until a chain's first epoch is finalized, and fails if it has not begun. */
  void awaitEpoch(Deployment chain) throws IOException {
    if (chain.registry().epoch().signum() == 0) {
      throw new IOException(
          chain.label()
              + " has no epoch yet: its administrator must run this command to start the first"
              + " epoch; then run it again");
    }
    String epoch = "the first epoch of " + chain.label();
    TimedWait wait = newWait();
    for (boolean isFirstTry = true; ; isFirstTry = false) {
      try {
        StakeTable _ = chain.registry().finalSet();
        return;
      } catch (IOException notYet) {
        if (isFirstTry) {
          Instant _ = chain.time(); // This throws if the chain is unreachable.
          dialog.println("Waiting until " + epoch + " is final …");
        }
        if (!wait.pause("waiting until " + epoch + " is final")) {
          throw new IOException(
              "the first epoch is still not final (" + notYet.getMessage() + ")" + REMEDY, notYet);
        }
      }
    }
  }

  /** Waits while the remote stream is open, but not yet in a finalized block. */
  void awaitOpening(Deployment local, Deployment remote) throws IOException {
    TimedWait wait = newWait();
    String stream = "the stream of " + remote.label();
    while (Stages.waitsForFinality(local, remote)) {
      if (!wait.pause("waiting until " + stream + " is open in a final block")) {
        throw new IOException(stream + " is still not open in a final block" + REMEDY);
      }
    }
  }

  private TimedWait newWait() {
    return new TimedWait(TIMEOUT, line -> dialog.println("  " + line), InstantSource.system());
  }
}
