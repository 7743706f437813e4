package dev.mallard.testnet.demo;

import dev.mallard.testnet.epochs.EpochChange;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.Progress;
import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Changes the validators of two chains at once, in the background. */
final class Turnovers {
  private static final int JOINED = 0;
  private static final int HANDED_OVER = 1;

  private final List<FutureTask<ValidatorChange>> chains;

  private Turnovers(List<FutureTask<ValidatorChange>> chains) {
    this.chains = chains;
  }

  /** Begins at once. */
  static Turnovers begin(LocalNetwork network, Progress progress) {
    List<FutureTask<ValidatorChange>> chains =
        List.of(
            task(network, JOINED, progress, ValidatorRotation::joinAndLeave),
            task(network, HANDED_OVER, progress, ValidatorRotation::rekeyAndHandOver));
    chains.forEach(Thread::startVirtualThread);
    return new Turnovers(chains);
  }

  @FunctionalInterface
  private interface Part {
    void play(ValidatorRotation chain) throws IOException, StartFailedException;
  }

  private static FutureTask<ValidatorChange> task(
      LocalNetwork network, int side, Progress progress, Part part) {
    Callable<ValidatorChange> play =
        () -> {
          List<String> failed = new ArrayList<>();
          List<EpochChange> epochs = new ArrayList<>();
          try (ValidatorRotation chain = new ValidatorRotation(network, side, progress)) {
            try {
              part.play(chain);
              epochs.addAll(chain.epochs());
            } catch (IOException | StartFailedException trouble) {
              failed.add(
                  "chain "
                      + network.state().sides().get(side).chainId()
                      + ": "
                      + trouble.getMessage());
            }
            return new ValidatorChange(epochs, chain.impossible(), failed);
          }
        };
    return new FutureTask<>(play);
  }

  /** Whether all is done, or given up. */
  boolean isOver() {
    return chains.stream().allMatch(FutureTask::isDone);
  }

  /** What came of it; waits for it. */
  ValidatorChange result() throws IOException {
    ValidatorChange all = ValidatorChange.NONE;
    for (FutureTask<ValidatorChange> chain : chains) {
      try {
        all = all.plus(chain.get());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("stopped", e);
      } catch (ExecutionException broken) {
        throw new IOException(String.valueOf(broken.getCause()), broken);
      }
    }
    return all;
  }
}
