package dev.mallard.cli.client;

import dev.mallard.picsou.internal.replica.stream.Wait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Merges the nodes' reports of what a message is waiting for. */
final class MessageWaits {
  private final List<Report> reports = new ArrayList<>();

  private record Report(String text, Cause cause, boolean hasSeenExecution) {}

  /**
   * A reason for which a message waits, with its text for display. Reports of the same reason have
   * the same key.
   */
  private record Cause(String key, String text) {}

  void add(String node, JsonNode message) {
    if (message.has("waitsOn")) {
      String text = message.path("waitsOn").asString("");
      reports.add(
          new Report(text, cause(node, text, message.path("wait")), message.has("outcome")));
    }
  }

  private static Cause cause(String node, String text, JsonNode wait) {
    String kind = wait.path("kind").asString("");
    String attributed = node + " reports: " + text;
    if (wait.has("error") || kind.equals(Wait.Kind.NODE.word())) {
      return new Cause(attributed, attributed);
    }
    // Identify a wait for a delivery by its bundle, because nodes name the same submitter
    // differently in their texts.
    String key =
        kind.equals(Wait.Kind.SUBMISSION.word()) ? kind + wait.path("bundle").asLong(0) : text;
    return new Cause(key, wait.has("replicas") ? attributed : text);
  }

  /** Returns the distinct reports as the nodes worded them. */
  List<String> verbatim() {
    return reports.stream().map(Report::text).distinct().toList();
  }

  /**
   * Returns each cause once. Once the message is executed, omits the reports of nodes that have not
   * yet seen that.
   */
  List<String> causes(boolean isExecuted) {
    Map<String, String> causes = new LinkedHashMap<>();
    for (Report report : reports) {
      if (!isExecuted || report.hasSeenExecution()) {
        causes.putIfAbsent(report.cause().key(), report.cause().text());
      }
    }
    return List.copyOf(causes.values());
  }
}
