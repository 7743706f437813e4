package dev.mallard.testnet.demo;

import dev.mallard.api.json.Json;
import dev.mallard.testnet.demo.DemoTransfer.Phase;
import dev.mallard.testnet.demo.Settled.Stage;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Everything that the demo tells at its end.
 *
 * @param killed names of the nodes that were killed
 * @param phaseMillis how long each part of the script took, in order
 */
public record DemoReport(
    Evidence evidence, List<Check> checks, List<String> killed, Map<String, Long> phaseMillis)
    implements Report {
  private static final Set<Phase> UNHARMED = EnumSet.of(Phase.FAULT_FREE, Phase.RECOVERED);

  /** How long the JVM of a node that was just started still translates its program. */
  private static final long COLD_MILLIS = 10_000;

  public DemoReport {
    checks = List.copyOf(checks);
    killed = List.copyOf(killed);
    phaseMillis = Collections.unmodifiableMap(new LinkedHashMap<>(phaseMillis));
  }

  /** Runs the checks over what was seen. */
  public static DemoReport of(
      Evidence evidence, List<String> killed, Map<String, Long> phaseMillis) {
    return new DemoReport(evidence, Checks.of(evidence), killed, phaseMillis);
  }

  @Override
  public List<String> lines() {
    return ReportText.of(this);
  }

  @Override
  public String toJson() {
    return Json.writePretty(ReportJson.of(this)) + "\n";
  }

  @Override
  public boolean isHeld() {
    return checks.stream().allMatch(Check::held);
  }

  /** Transfers that ended in a state. */
  public long count(TransferState state) {
    return evidence.transfers().stream().filter(settled -> settled.state() == state).count();
  }

  /** Transactions to the Inboxes that succeeded or failed. */
  public long deliveries(boolean successful) {
    return evidence.streams().stream()
        .flatMap(stream -> stream.deliveries().stream())
        .filter(delivery -> delivery.successful() == successful)
        .count();
  }

  /**
   * From finality at the source to execution at the destination, while nothing was broken and the
   * programs were warm.
   */
  public Latencies finalizedToExecuted() {
    return Latencies.between(Stage.FINALIZED, Stage.EXECUTED, unharmed());
  }

  /** From sending to execution, while nothing was broken and the programs were warm. */
  public Latencies sentToExecuted() {
    return Latencies.between(Stage.SENT, Stage.EXECUTED, unharmed());
  }

  private List<Settled> unharmed() {
    return evidence.transfers().stream()
        .filter(settled -> UNHARMED.contains(settled.transfer().phase()) && !isCold(settled))
        .toList();
  }

  private boolean isCold(Settled settled) {
    return settled.transfer().sentMillis() < startMillis() + COLD_MILLIS;
  }

  /** When the first transfer was sent, milliseconds since 1970. */
  long startMillis() {
    return evidence.transfers().stream()
        .mapToLong(settled -> settled.transfer().sentMillis())
        .min()
        .orElse(0);
  }

  /** The longest way from sending to execution while programs were cold, milliseconds. */
  public long slowestCold() {
    return slowest(this::isCold);
  }

  /** The longest way from sending to execution in a part of the script, milliseconds. */
  public long slowest(Phase phase) {
    return slowest(settled -> settled.transfer().phase() == phase);
  }

  private long slowest(Predicate<Settled> counts) {
    List<Settled> transfers = evidence.transfers().stream().filter(counts).toList();
    return Latencies.between(Stage.SENT, Stage.EXECUTED, transfers).max();
  }
}
