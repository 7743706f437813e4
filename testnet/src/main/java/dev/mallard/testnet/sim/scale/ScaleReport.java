package dev.mallard.testnet.sim.scale;

import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.text.TextTable;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The results of a {@link ScaleRun}, with one row for each simulated configuration. */
public record ScaleReport(List<ScaleRow> runs) {
  private static final List<String> HEAD =
      List.of(
          "replicas",
          "stake",
          "silent",
          "bundles",
          "crossings",
          "max crossings",
          "copies",
          "acks",
          "attestations",
          "control messages",
          "bytes per replica",
          "held p50",
          "held p99",
          "held max");

  public ScaleReport {
    runs = List.copyOf(runs);
  }

  /** Returns a text table of the costs and latencies per bundle. */
  public String toText() {
    TextTable table = new TextTable(HEAD);
    for (ScaleRow run : runs) {
      table.row(
          List.of(
              Integer.toString(run.size()),
              run.stakes().name().toLowerCase(Locale.ROOT),
              run.silentPercent() + " %",
              Long.toString(run.bundles()),
              number(2, run.messagesPerBundle(Trace.Kind.CROSSING)),
              Integer.toString(run.crossingsMax()),
              number(0, run.messagesPerBundle(Trace.Kind.LOCAL_COPY)),
              number(0, run.messagesPerBundle(Trace.Kind.ACK)),
              number(0, run.messagesPerBundle(Trace.Kind.ATTESTATION)),
              number(0, run.controlMessagesPerBundle()),
              number(0, run.bytesPerReplicaAndBundle()),
              run.heldMillis() + " ms",
              run.heldMillisP99() + " ms",
              run.heldMillisMax() + " ms"));
    }
    return table.toString();
  }

  private static String number(int digits, double value) {
    return String.format(Locale.ROOT, "%,." + digits + "f", value);
  }

  /** Returns all figures as JSON. */
  public String toJson() {
    return JsonMapper.builder()
        .enable(SerializationFeature.INDENT_OUTPUT)
        .build()
        .writeValueAsString(this);
  }
}
