package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import java.io.IOException;
import java.time.Duration;

/** The traffic that the demo's script sends between its faults, and the report on that traffic. */
public interface Workload extends AutoCloseable {
  /** Returns what is sent, in the plural, such as "transfers". */
  String noun();

  /** Returns the states in which an item is settled, such as "executed or refunded". */
  String settledStates();

  /** Prepares a phase of the demo, and returns how many transfers or messages it sends. */
  int begin(Phase phase) throws IOException;

  /**
   * Sends the next {@code count} transfers or messages.
   *
   * @param period the time over which they are spread; zero for the normal rate
   * @param between updates the display
   */
  void send(int count, Duration period, Action between) throws IOException;

  /** Reads what has happened on the chains. All chains must be running. */
  void refresh() throws IOException;

  /**
   * Returns whether every transfer or message that was sent had reached a final state at the last
   * refresh.
   */
  boolean isSettled();

  /** Returns whether every entry of every stream has its outcome, receipts included. */
  boolean isDrained() throws IOException;

  /** Returns the counts of the last refresh in one line. */
  String summary();

  /** Reads the chains a last time, and runs the checks. */
  Report report(ScriptEvidence script) throws IOException;

  @Override
  void close();
}
