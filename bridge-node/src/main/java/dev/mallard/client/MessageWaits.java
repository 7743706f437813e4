package dev.mallard.client;

import dev.mallard.replica.destination.DestinationStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges the nodes' reports of what a message is waiting for. */
final class MessageWaits {
  private final List<Report> reports = new ArrayList<>();

  private record Report(String node, String text, boolean hasSeenExecution) {}

  void add(String node, String text, boolean hasSeenExecution) {
    reports.add(new Report(node, text, hasSeenExecution));
  }

  /** Returns the distinct reports as the nodes worded them. */
  List<String> verbatim() {
    return reports.stream().map(Report::text).distinct().toList();
  }

  /**
   * Returns each cause once, with the node's name in place of "this node". Once the message is
   * executed, omits the reports of nodes that have not yet seen that.
   */
  List<String> causes(boolean isExecuted) {
    Map<String, String> causes = new LinkedHashMap<>();
    for (Report report : reports) {
      if (!isExecuted || report.hasSeenExecution()) {
        String text =
            report
                .text()
                .replace("this node", report.node())
                .replace(DestinationStatus.LOCAL_ERROR_MARKER, "; on " + report.node() + ": ");
        // Nodes name the same submitter differently.
        causes.putIfAbsent(text.replaceFirst("waiting for .* to submit it", ""), text);
      }
    }
    return List.copyOf(causes.values());
  }
}
