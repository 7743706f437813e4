package dev.mallard.node.metrics;

import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.Overdue;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.stake.StreamId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes the metrics of each stream. Quacked, stored and executed bundles are separate series,
 * because a quack does not prove execution ([G-7]).
 */
final class StreamMetrics {
  private final Samples samples;
  private final String[] labels;

  private StreamMetrics(Samples samples, StreamId stream) {
    this.samples = samples;
    this.labels = new String[] {"stream", stream.toString()};
  }

  private StreamMetrics gauge(String name, String help, Number value) {
    samples.gauge(name, help, value, labels);
    return this;
  }

  private StreamMetrics counter(String name, String help, long value) {
    samples.counter(name, help, value, labels);
    return this;
  }

  static void write(Samples to, SourceStatus s) {
    new StreamMetrics(to, s.stream())
        .gauge(
            "mallard_source_read_block",
            "Finalized block up to which the Outbox was read.",
            s.readBlock())
        .counter("mallard_source_entries_total", "Messages read from the Outbox.", s.count())
        .counter("mallard_source_bundles_built_total", "Bundles built.", s.built())
        .counter(
            "mallard_source_bundles_certified_total", "Bundles with a certificate.", s.certified())
        .counter(
            "mallard_source_bundles_quacked_total",
            "Bundles that the destination is known to hold; not executed.",
            s.quacked())
        .gauge(
            "mallard_source_bundles_in_flight", "Bundles certified and not quacked.", s.inFlight())
        .gauge(
            "mallard_source_congestion_window_bundles",
            "Unquacked bundles that this node may attest.",
            s.congestionWindow())
        .gauge(
            "mallard_source_intake_open",
            "0 while the window is full and reading pauses.",
            s.intakeOpen() ? 1 : 0)
        .counter(
            "mallard_source_crossings_total", "Bundles this node sent as scheduled.", s.crossings())
        .counter(
            "mallard_source_resends_total",
            "Bundles this node sent again after a loss.",
            s.resends())
        .gauge(
            "mallard_source_halted", "1 while the stream is halted.", s.halted().isEmpty() ? 0 : 1);
  }

  static void write(Samples to, DestinationStatus d) {
    new StreamMetrics(to, d.stream())
        .counter(
            "mallard_destination_bundles_announced_total",
            "Highest bundle number that source nodes have announced.",
            d.announced())
        .counter(
            "mallard_destination_bundles_held_total",
            "Bundles on this node's disk without a gap; not executed.",
            d.held())
        .gauge(
            "mallard_destination_bundles_executed",
            "Bundles that the Inbox accepted in the newest block.",
            d.executed())
        .counter(
            "mallard_destination_bundles_executed_final_total",
            "Bundles that the Inbox accepted at the finalized block.",
            d.executedFinal())
        .gauge(
            "mallard_destination_entries_executed",
            "Messages that the Inbox accepted in the newest block.",
            d.executedCount())
        .counter(
            "mallard_destination_bundles_crossed_total",
            "Bundles that arrived here from the source's nodes.",
            d.crossed())
        .counter(
            "mallard_destination_deliveries_total",
            "Delivery transactions that this node submitted.",
            d.submitted())
        .counter(
            "mallard_destination_deliveries_failed_total",
            "Delivery transactions of this node that reverted.",
            d.submittedFailed())
        .gauge(
            "mallard_destination_halted",
            "1 while the stream is halted.",
            d.halted().isEmpty() ? 0 : 1);
  }

  static void write(Samples to, NodeView.StreamWait wait) {
    StreamMetrics stream = new StreamMetrics(to, wait.stream());
    stream.gauge(
        "mallard_oldest_message_seconds",
        "How long the oldest message has waited for its next stage; 0 if none waits.",
        wait.oldestMillis() / 1e3);
    if (wait.quietMillis().isPresent()) {
      stream.gauge(
          "mallard_destination_quiet_seconds",
          "Time since the Inbox last accepted a message.",
          wait.quietMillis().getAsLong() / 1e3);
    }
  }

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
          Samples.label(warning.cause()),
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
}
