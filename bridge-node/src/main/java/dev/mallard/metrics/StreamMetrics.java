package dev.mallard.metrics;

import dev.mallard.api.NodeView;
import dev.mallard.replica.DestinationStatus;
import dev.mallard.replica.SourceStatus;
import java.util.List;
import java.util.function.ToLongFunction;

/** Samples of the streams; quacked, held and executed are different series ([G-7]). */
final class StreamMetrics {
  private StreamMetrics() {}

  /** One family of samples. */
  private record Family<T>(String name, String help, ToLongFunction<T> value) {}

  private static final List<Family<SourceStatus>> SOURCE =
      List.of(
          new Family<>(
              "mallard_source_read_block",
              "Finalized block up to which the Outbox was read.",
              SourceStatus::readBlock),
          new Family<>(
              "mallard_source_entries_total",
              "Messages read from the Outbox.",
              SourceStatus::count),
          new Family<>("mallard_source_bundles_built_total", "Bundles built.", SourceStatus::built),
          new Family<>(
              "mallard_source_bundles_certified_total",
              "Bundles with a certificate.",
              SourceStatus::certified),
          new Family<>(
              "mallard_source_bundles_quacked_total",
              "Bundles that the destination is known to hold; not executed.",
              SourceStatus::quacked),
          new Family<>(
              "mallard_source_bundles_in_flight",
              "Bundles certified and not quacked.",
              SourceStatus::inFlight),
          new Family<>(
              "mallard_source_intake_open",
              "0 while the window is full and reading pauses.",
              s -> s.intakeOpen() ? 1 : 0),
          new Family<>(
              "mallard_source_crossings_total",
              "Bundles this node sent as scheduled.",
              SourceStatus::crossings),
          new Family<>(
              "mallard_source_resends_total",
              "Bundles this node sent again after a loss.",
              SourceStatus::resends),
          new Family<>(
              "mallard_source_halted",
              "1 when the stream halted permanently.",
              s -> s.halted().isEmpty() ? 0 : 1));

  private static final List<Family<DestinationStatus>> DESTINATION =
      List.of(
          new Family<>(
              "mallard_destination_bundles_announced_total",
              "Highest bundle that source nodes told of.",
              DestinationStatus::announced),
          new Family<>(
              "mallard_destination_bundles_held_total",
              "Bundles on this node's disk without a gap; not executed.",
              DestinationStatus::held),
          new Family<>(
              "mallard_destination_bundles_executed",
              "Bundles that the Inbox accepted in the newest block.",
              DestinationStatus::executed),
          new Family<>(
              "mallard_destination_bundles_executed_final_total",
              "Bundles that the Inbox accepted at the finalized block.",
              DestinationStatus::executedFinal),
          new Family<>(
              "mallard_destination_entries_executed",
              "Messages that the Inbox accepted in the newest block.",
              DestinationStatus::executedCount),
          new Family<>(
              "mallard_destination_bundles_crossed_total",
              "Bundles that arrived here from the source's nodes.",
              DestinationStatus::crossed),
          new Family<>(
              "mallard_destination_deliveries_total",
              "Delivery transactions that this node submitted.",
              DestinationStatus::submitted),
          new Family<>(
              "mallard_destination_deliveries_failed_total",
              "Those that were mined and reverted.",
              DestinationStatus::submittedFailed),
          new Family<>(
              "mallard_destination_halted",
              "1 when the stream halted permanently.",
              d -> d.halted().isEmpty() ? 0 : 1));

  static void writeSources(PrometheusText text, List<SourceStatus> streams) {
    for (Family<SourceStatus> family : SOURCE) {
      streams.forEach(s -> write(text, family, s, s.stream().toString()));
    }
  }

  static void writeWaits(PrometheusText text, List<NodeView.StreamWait> waits) {
    for (NodeView.StreamWait wait : waits) {
      text.gauge(
          "mallard_oldest_message_seconds",
          "How long the oldest message has waited for its next stage; 0 if none waits.",
          wait.oldestMillis() / 1e3,
          "stream",
          wait.stream().toString());
    }
    for (NodeView.StreamWait wait : waits) {
      wait.quietMillis()
          .ifPresent(millis ->
              text.gauge(
                  "mallard_destination_quiet_seconds",
                  "Since the Inbox last accepted a message, as far as this node has seen.",
                  millis / 1e3,
                  "stream",
                  wait.stream().toString()));
    }
  }

  static void writeDestinations(PrometheusText text, List<DestinationStatus> streams) {
    for (Family<DestinationStatus> family : DESTINATION) {
      streams.forEach(d -> write(text, family, d, d.stream().toString()));
    }
  }

  private static <T> void write(PrometheusText text, Family<T> family, T value, String stream) {
    long number = family.value().applyAsLong(value);
    if (family.name().endsWith("_total")) {
      text.counter(family.name(), family.help(), number, "stream", stream);
    } else {
      text.gauge(family.name(), family.help(), number, "stream", stream);
    }
  }
}
