package dev.mallard.operations.family;

import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.flow.send.EarlierRuns;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The chains of one command or service. It opens each deployment at its first use and at most once,
 * and tries again after a failure. Thread-safe: a slow chain does not delay the others.
 */
public final class Chains implements AutoCloseable {
  private final Access access;
  private final EarlierRuns earlier;
  private final Map<ChainDescriptor, Slot> slots = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  /**
   * Creates the chains of a caller that sends no transaction. Opening an account on them does not
   * look for the transactions of earlier runs.
   */
  public Chains(Access access) {
    this(access, EarlierRuns.NONE);
  }

  /**
   * Creates the chains of a command that sends transactions. Opening an account on one of them
   * first finishes the transactions that earlier runs have left pending.
   */
  public Chains(Access access, EarlierRuns earlier) {
    this.access = access;
    this.earlier = earlier;
  }

  /**
   * Returns a file's deployment, which the caller must not close. Fails if its RPC serves another
   * chain.
   */
  public Deployment open(ChainDescriptor file) throws IOException {
    Deployment deployment = openUnchecked(file);
    deployment.requireChain();
    return deployment;
  }

  /** Like {@link #open}, for a caller that reports a wrong chain id as a finding. */
  public Deployment openUnchecked(ChainDescriptor file) throws IOException {
    return slots.computeIfAbsent(file, _ -> new Slot()).open(file);
  }

  /** Closes the deployments of outdated files. A later use of such a file opens it again. */
  public void closeIf(Predicate<ChainDescriptor> isOutdated) {
    slots.forEach((file, slot) -> {
      if (isOutdated.test(file) && slots.remove(file, slot)) {
        slot.close();
      }
    });
  }

  @Override
  public void close() {
    isClosed = true;
    slots.values().forEach(Slot::close);
  }

  private final class Slot {
    private volatile @Nullable Deployment opened;
    private volatile boolean isSlotClosed;
    private volatile long failures;
    private @Nullable IOException failure;

    /**
     * Opens the deployment. Callers that have waited for another thread's attempt get that
     * attempt's failure instead of trying again, so that their timeouts do not add up.
     */
    Deployment open(ChainDescriptor file) throws IOException {
      long failuresBefore = failures;
      synchronized (this) {
        if (failure != null && failures != failuresBefore) {
          throw failure;
        }
        try {
          return attempt(file);
        } catch (IOException failed) {
          // An interrupted attempt says nothing about the chain.
          if (!Thread.currentThread().isInterrupted()) {
            failure = failed;
            failures++;
          }
          throw failed;
        }
      }
    }

    private Deployment attempt(ChainDescriptor file) throws IOException {
      Deployment known = opened;
      if (known == null && !isClosed && !isSlotClosed) {
        known = Families.of(file).open(file, access, earlier);
        opened = known;
      }
      // If close() ran while the deployment was being opened, it could not close that deployment.
      if (known == null || isClosed || isSlotClosed) {
        close();
        throw new IOException("the connection to " + file.label() + " is closed");
      }
      return known;
    }

    /** Takes no lock, so that a command's end does not wait for an unreachable chain. */
    void close() {
      isSlotClosed = true;
      Deployment known = opened;
      if (known != null) {
        known.close();
      }
    }
  }
}
