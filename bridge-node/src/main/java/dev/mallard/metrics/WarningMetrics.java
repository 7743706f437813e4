package dev.mallard.metrics;

import dev.mallard.chain.EndpointStatus;
import dev.mallard.stake.StreamId;
import dev.mallard.status.NodeStatus;
import dev.mallard.status.Overdue;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Writes the metrics of faults that can occur while the node still reports ready: overdue messages
 * and faulty RPC endpoints.
 */
final class WarningMetrics {
  private WarningMetrics() {}

  /**
   * Writes which streams have an overdue message, and for how long. {@code mallard_stream_overdue}
   * has no label for the cause, so that a changing cause does not restart an alert.
   */
  static void writeOverdue(Samples samples, NodeStatus status, List<Overdue> overdue) {
    Set<StreamId> late = new HashSet<>();
    for (Overdue warning : overdue) {
      late.add(warning.stream());
      samples.gauge(
          "mallard_stream_overdue_seconds",
          "How long an overdue message has waited, by cause and by the chain that it waits for.",
          warning.waitedMillis() / 1e3,
          "stream",
          warning.stream().toString(),
          "cause",
          label(warning.cause()),
          "rsm",
          warning.chain().toString());
    }
    Set<StreamId> streams = new HashSet<>(late);
    status.sources().forEach(source -> streams.add(source.stream()));
    status.destinations().forEach(destination -> streams.add(destination.stream()));
    for (StreamId stream : streams) {
      samples.gauge(
          "mallard_stream_overdue",
          "1 while a message of the stream is overdue by a minute or more.",
          late.contains(stream) ? 1 : 0,
          "stream",
          stream.toString());
    }
  }

  /**
   * Writes the state of each RPC endpoint. The {@code index} label distinguishes URLs that differ
   * only in their credentials.
   */
  static void writeEndpoints(Samples samples, List<EndpointStatus> endpoints) {
    for (int i = 0; i < endpoints.size(); i++) {
      EndpointStatus rpc = endpoints.get(i);
      String index = Integer.toString(i);
      samples.gauge(
          "mallard_chain_endpoint_in_use",
          "1 for the RPC URL that reads go to first.",
          rpc.isInUse() ? 1 : 0,
          "url",
          rpc.url(),
          "index",
          index);
      for (EndpointStatus.State state : EndpointStatus.State.values()) {
        String[] labels = {"url", rpc.url(), "index", index, "state", label(state)};
        samples.gauge(
            "mallard_chain_endpoint_state",
            "1 for the current state of an RPC URL, and 0 for its other states.",
            rpc.state() == state ? 1 : 0,
            labels);
      }
    }
  }

  private static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
