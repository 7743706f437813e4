package dev.mallard.metrics;

import dev.mallard.replica.DestinationStatus;
import dev.mallard.replica.SourceStatus;
import dev.mallard.stake.StreamId;
import dev.mallard.status.NodeView;

/** Samples of the streams; quacked, held and executed are different series ([G-7]). */
final class StreamMetrics {
  private final Samples samples;
  private final String prefix;
  private final String[] labels;

  private StreamMetrics(Samples samples, String prefix, StreamId stream) {
    this.samples = samples;
    this.prefix = prefix;
    this.labels = new String[] {"stream", stream.toString()};
  }

  private StreamMetrics gauge(String name, String help, Number value) {
    samples.gauge(prefix + name, help, value, labels);
    return this;
  }

  private StreamMetrics counter(String name, String help, long value) {
    samples.counter(prefix + name, help, value, labels);
    return this;
  }

  static void write(Samples to, SourceStatus s) {
    new StreamMetrics(to, "mallard_source_", s.stream())
        .gauge("read_block", "Finalized block up to which the Outbox was read.", s.readBlock())
        .counter("entries_total", "Messages read from the Outbox.", s.count())
        .counter("bundles_built_total", "Bundles built.", s.built())
        .counter("bundles_certified_total", "Bundles with a certificate.", s.certified())
        .counter(
            "bundles_quacked_total",
            "Bundles that the destination is known to hold; not executed.",
            s.quacked())
        .gauge("bundles_in_flight", "Bundles certified and not quacked.", s.inFlight())
        .gauge(
            "intake_open", "0 while the window is full and reading pauses.", s.intakeOpen() ? 1 : 0)
        .counter("crossings_total", "Bundles this node sent as scheduled.", s.crossings())
        .counter("resends_total", "Bundles this node sent again after a loss.", s.resends())
        .gauge("halted", "1 when the stream halted permanently.", s.halted().isEmpty() ? 0 : 1);
  }

  static void write(Samples to, DestinationStatus d) {
    new StreamMetrics(to, "mallard_destination_", d.stream())
        .counter(
            "bundles_announced_total", "Highest bundle that source nodes told of.", d.announced())
        .counter(
            "bundles_held_total",
            "Bundles on this node's disk without a gap; not executed.",
            d.held())
        .gauge(
            "bundles_executed",
            "Bundles that the Inbox accepted in the newest block.",
            d.executed())
        .counter(
            "bundles_executed_final_total",
            "Bundles that the Inbox accepted at the finalized block.",
            d.executedFinal())
        .gauge(
            "entries_executed",
            "Messages that the Inbox accepted in the newest block.",
            d.executedCount())
        .counter(
            "bundles_crossed_total",
            "Bundles that arrived here from the source's nodes.",
            d.crossed())
        .counter(
            "deliveries_total", "Delivery transactions that this node submitted.", d.submitted())
        .counter(
            "deliveries_failed_total", "Those that were mined and reverted.", d.submittedFailed())
        .gauge("halted", "1 when the stream halted permanently.", d.halted().isEmpty() ? 0 : 1);
  }

  static void write(Samples to, NodeView.StreamWait wait) {
    StreamMetrics stream = new StreamMetrics(to, "mallard_", wait.stream());
    stream.gauge(
        "oldest_message_seconds",
        "How long the oldest message has waited for its next stage; 0 if none waits.",
        wait.oldestMillis() / 1e3);
    if (wait.quietMillis().isPresent()) {
      stream.gauge(
          "destination_quiet_seconds",
          "Since the Inbox last accepted a message, as far as this node has seen.",
          wait.quietMillis().getAsLong() / 1e3);
    }
  }
}
