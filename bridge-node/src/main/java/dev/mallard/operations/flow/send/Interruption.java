package dev.mallard.operations.flow.send;

import java.util.ArrayList;
import java.util.List;

/** Ends a run that the user has interrupted. */
final class Interruption {
  private Interruption() {}

  /** Prevents new transactions, and returns lines that say what is pending. */
  static List<String> stop(Journal journal) {
    List<String> lines = new ArrayList<>();
    for (RunRecord run : journal.stop()) {
      for (TransactionRecord one : run.transactions()) {
        if (one.status().isOpen() || one.counts()) {
          lines.add("Interrupted: " + one.describe() + ".");
          if (one.label().equals(Executor.TRANSFER) && !one.signed().reference().isEmpty()) {
            lines.add("Follow it with: mallard transfer --follow " + one.signed().reference());
          }
        }
      }
    }
    if (!lines.isEmpty()) {
      lines.add(journal.advice() + ".");
    }
    return lines;
  }
}
