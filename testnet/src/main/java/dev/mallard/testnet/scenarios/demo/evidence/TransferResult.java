package dev.mallard.testnet.scenarios.demo.evidence;

import java.util.Map;

/**
 * A transfer, its state at the end of the demo, and the times at which it reached each stage.
 *
 * @param stages the earliest time that any node reports for each stage, in Unix milliseconds
 */
public record TransferResult(DemoTransfer transfer, TransferState state, Map<Stage, Long> stages) {
  public TransferResult {
    stages = Map.copyOf(stages);
  }

  /** The stages of a transfer that reports show, in order. */
  public enum Stage {
    SENT,
    FINALIZED,
    CERTIFIED,
    CROSSED,
    QUACKED,
    EXECUTED,
    RECEIPT
  }
}
