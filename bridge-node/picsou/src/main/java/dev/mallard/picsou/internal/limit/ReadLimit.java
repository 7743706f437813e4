package dev.mallard.picsou.internal.limit;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Bounds the expensive chain reads that run at once for REST clients ([G-4]). Thread-safe. */
public final class ReadLimit {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Semaphore reads;

  /** A blocking read. */
  public interface Read<T> {
    /** Reads from the chain. */
    T run() throws IOException;
  }

  public ReadLimit(int readsMax) {
    this.reads = new Semaphore(readsMax, true);
  }

  /** Runs the read, or fails if its turn does not come within a few seconds. */
  public <T> T run(Read<T> read) throws IOException {
    try {
      if (!reads.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException("too many reads are in progress");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopped);
    }
    try {
      return read.run();
    } finally {
      reads.release();
    }
  }
}
