package dev.mallard.testnet.sim.run;

import java.io.PrintWriter;

/** A thread-safe log for long runs, which prints at most one progress line every three seconds. */
public final class RunLog {
  private static final long GAP_NANOS = 3_000_000_000L;

  private final PrintWriter out;
  private long lastAt = System.nanoTime();

  public RunLog(PrintWriter out) {
    this.out = out;
  }

  /** Prints a line without throttling. */
  public synchronized void print(String line) {
    out.println(line);
    out.flush();
  }

  /** Prints a progress line, unless the previous one was printed less than three seconds ago. */
  public synchronized void progress(String line) {
    long now = System.nanoTime();
    if (now - lastAt >= GAP_NANOS) {
      lastAt = now;
      print(line);
    }
  }
}
