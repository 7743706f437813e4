package dev.mallard.testnet.scenarios.demo.report;

import dev.mallard.node.api.json.Json;
import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.evidence.Checks;
import dev.mallard.testnet.scenarios.demo.evidence.DemoEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult.Stage;
import dev.mallard.testnet.scenarios.demo.evidence.TransferState;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The final report of a demo with transfers. */
public record DemoReport(DemoEvidence evidence, List<Check> checks) implements Report {
  private static final Set<Phase> FAULT_FREE_PHASES = EnumSet.of(Phase.FAULT_FREE, Phase.RECOVERED);

  /**
   * The warm-up period after the first transfer, in which the nodes' JIT compilers are still busy.
   */
  private static final long WARM_UP_MILLIS = 10_000;

  public DemoReport {
    checks = List.copyOf(checks);
  }

  /** Runs the checks on the evidence and returns the report. */
  public static DemoReport of(DemoEvidence evidence) {
    return new DemoReport(evidence, Checks.of(evidence));
  }

  @Override
  public List<String> lines() {
    return ReportText.of(this);
  }

  @Override
  public String toJson() {
    return Json.writePretty(ReportJson.of(this)) + "\n";
  }

  /** Returns the number of transfers that ended in the given state. */
  public long count(TransferState state) {
    return evidence.transfers().stream().filter(settled -> settled.state() == state).count();
  }

  /** Returns the number of successful or of failed delivery transactions, over all streams. */
  public long deliveries(boolean successful) {
    return evidence.streams().stream()
        .flatMap(stream -> stream.deliveries().stream())
        .filter(delivery -> delivery.successful() == successful)
        .count();
  }

  /**
   * Returns the latency from finality at the source to execution at the destination, for transfers
   * sent after the warm-up and without faults.
   */
  public Latencies finalizedToExecuted() {
    return Latencies.between(Stage.FINALIZED, Stage.EXECUTED, faultFreeTransfers());
  }

  /**
   * Returns the latency from sending to execution, for transfers sent after the warm-up and without
   * faults.
   */
  public Latencies sentToExecuted() {
    return Latencies.between(Stage.SENT, Stage.EXECUTED, faultFreeTransfers());
  }

  private List<TransferResult> faultFreeTransfers() {
    return evidence.transfers().stream()
        .filter(settled ->
            FAULT_FREE_PHASES.contains(settled.transfer().phase()) && !isDuringWarmUp(settled))
        .toList();
  }

  private boolean isDuringWarmUp(TransferResult settled) {
    return settled.transfer().sentMillis() < startMillis() + WARM_UP_MILLIS;
  }

  /** Returns the time at which the first transfer was sent, in Unix milliseconds. */
  long startMillis() {
    return evidence.transfers().stream()
        .mapToLong(settled -> settled.transfer().sentMillis())
        .min()
        .orElse(0);
  }

  /** Returns the highest latency from sending to execution during the warm-up, in milliseconds. */
  public long slowestDuringWarmUp() {
    return slowest(this::isDuringWarmUp);
  }

  /** Returns the highest latency from sending to execution in the given phase, in milliseconds. */
  public long slowest(Phase phase) {
    return slowest(settled -> settled.transfer().phase() == phase);
  }

  private long slowest(Predicate<TransferResult> isIncluded) {
    List<TransferResult> transfers = evidence.transfers().stream().filter(isIncluded).toList();
    return Latencies.between(Stage.SENT, Stage.EXECUTED, transfers).max();
  }
}
