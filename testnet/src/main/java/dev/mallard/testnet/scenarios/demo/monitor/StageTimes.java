package dev.mallard.testnet.scenarios.demo.monitor;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer;
import dev.mallard.testnet.scenarios.demo.evidence.TransferResult.Stage;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The time at which each message reached each stage, taken as the earliest that any node reports.
 */
public final class StageTimes {
  private final Map<String, Map<Stage, Long>> times = new HashMap<>();

  /**
   * The stage times that come from block timestamps. These count only whole seconds, so they are
   * used only for stages that no node timed with its own clock.
   */
  private final Map<String, Map<Stage, Long>> blockTimes = new HashMap<>();

  /** Reads the stage times of the messages that the monitored nodes list in their REST APIs. */
  public static StageTimes read(LocalNetwork network, NodeMonitor monitor) {
    StageTimes result = new StageTimes();
    for (NodeMonitor.MonitoredNode node : monitor.nodes()) {
      for (String stream : monitor.streams()) {
        network.api(node.node()).messages(stream).forEach(result::onMessage);
      }
    }
    return result;
  }

  void onMessage(JsonNode message) {
    Map<Stage, Long> stages =
        times.computeIfAbsent(message.path("id").asString(""), id -> new EnumMap<>(Stage.class));
    Map<Stage, Long> fallback =
        blockTimes.computeIfAbsent(
            message.path("id").asString(""), id -> new EnumMap<>(Stage.class));
    for (JsonNode reached : message.path("stages")) {
      String name = reached.path("stage").asString("").toUpperCase(Locale.ROOT);
      for (Stage stage : Stage.values()) {
        if (stage.name().equals(name)) {
          long millis = reached.path("observedMillis").asLong(reached.path("millis").asLong(0));
          boolean isBlockTime =
              reached.path("clock").asString("").equals("block") && !reached.has("observedMillis");
          (isBlockTime ? fallback : stages).merge(stage, millis, Math::min);
        }
      }
    }
  }

  /**
   * Returns the latencies from finality to execution of the executed messages that were finalized
   * at or after the given time.
   */
  public Latencies finalizedToExecuted(long sinceMillis) {
    return Latencies.of(
        times.values().stream()
            .filter(stages -> stages.getOrDefault(Stage.FINALIZED, 0L) >= sinceMillis)
            .filter(stages -> stages.containsKey(Stage.EXECUTED))
            .mapToLong(stages ->
                stages.getOrDefault(Stage.EXECUTED, 0L)
                    - stages.getOrDefault(Stage.FINALIZED, 0L)));
  }

  /** Returns the stage times of one transfer. The sending time is the demo's own measurement. */
  public Map<Stage, Long> of(DemoTransfer transfer) {
    Map<Stage, Long> stages = new EnumMap<>(Stage.class);
    stages.putAll(blockTimes.getOrDefault(transfer.id(), Map.of()));
    stages.putAll(times.getOrDefault(transfer.id(), Map.of()));
    stages.put(Stage.SENT, transfer.sentMillis());
    return stages;
  }
}
