package dev.mallard.testnet.scenarios;

import dev.mallard.testnet.harness.process.Progress;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Shows the progress of a run. On a terminal, it redraws a few lines of live figures below the log.
 * In a plain log, it prints a one-line summary when the figures change, at most every three
 * seconds.
 */
public final class ProgressView implements Progress {
  private static final long PLAIN_GAP_MILLIS = 3_000;
  private static final String ERASE_LINE = "\u001b[2K";
  private static final String LINE_UP = "\u001b[1A";
  private static final String DISABLE_WRAP = "\u001b[?7l";
  private static final String ENABLE_WRAP = "\u001b[?7h";

  private final PrintWriter out;
  private final boolean terminal;
  private final LongSupplier clockMillis;
  private final long startMillis;
  private int drawn;
  private long plainMillis;
  private String plainLine = "";

  /**
   * Creates a view whose elapsed time starts now.
   *
   * @param terminal whether the output supports ANSI escape sequences
   */
  public ProgressView(PrintWriter out, boolean terminal, LongSupplier clockMillis) {
    this.out = out;
    this.terminal = terminal;
    this.clockMillis = clockMillis;
    this.startMillis = clockMillis.getAsLong();
    this.plainMillis = startMillis - PLAIN_GAP_MILLIS;
  }

  /** Prints a permanent log line, prefixed with the elapsed seconds. */
  @Override
  public synchronized void onStep(String line) {
    erase();
    long seconds = (clockMillis.getAsLong() - startMillis) / 1000;
    out.println(String.format(Locale.ROOT, "%3d s  %s", seconds, line));
    out.flush();
  }

  /** Logs a {@code mallard} command and its output. */
  public void onCommand(String command, String output) {
    onStep("$ mallard " + command);
    output.lines().forEach(line -> onStep("  " + line));
  }

  /**
   * Shows the current figures.
   *
   * @param lines the figures for a terminal
   * @param summary the figures in one line, for a plain log
   */
  public synchronized void onFigures(List<String> lines, String summary) {
    if (terminal) {
      erase();
      out.print(DISABLE_WRAP); // A wrapped line would not be erased completely.
      lines.forEach(line -> out.println("       " + line));
      out.print(ENABLE_WRAP);
      drawn = lines.size();
      out.flush();
      return;
    }
    long now = clockMillis.getAsLong();
    if (!summary.equals(plainLine) && now - plainMillis >= PLAIN_GAP_MILLIS) {
      plainLine = summary;
      plainMillis = now;
      onStep("  " + summary);
    }
  }

  /** Erases the live figures from the terminal. */
  public synchronized void erase() {
    for (; drawn > 0; drawn--) {
      out.print(LINE_UP + ERASE_LINE);
    }
    out.flush();
  }
}
