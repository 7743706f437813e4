package dev.mallard.cli.holder;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.spi.Notation;
import dev.mallard.cli.client.MessageLifecycle;
import dev.mallard.node.status.MessageState;
import dev.mallard.node.status.MessageVerdict;
import dev.mallard.node.status.Unknown;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.flow.message.MessageTrace;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Presents what the chains show of a message, in the notations of its source and destination. */
record TraceReport(
    MessageId id,
    MessageTrace trace,
    Notation source,
    Notation destination,
    TransferTrace.Fields tokens) {
  /**
   * The fields of the {@code --json} report. Transactions are in hex.
   *
   * @param display the fields that their chain writes differently, in its notation
   * @param unavailable for each stage that was reached but whose block cannot be read, the reason
   */
  record Fields(
      String state,
      String status,
      Optional<Unknown> unknown,
      List<Stage> stages,
      Optional<String> sourceTransaction,
      Optional<String> outcome,
      Optional<String> deliveryTransaction,
      Optional<String> reason,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> display,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> unavailable,
      @JsonUnwrapped TransferTrace.Fields tokens) {}

  record Stage(String stage, Instant at, long block) {}

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    MessageVerdict verdict = ChainVerdict.of(trace.arrival(), tokens);
    lines.add("message " + id + ": " + state(verdict).orElse("in flight"));
    trace
        .departure()
        .found()
        .ifPresent(mark -> lines.addAll(stageLines("sent", id.stream().source(), mark, source)));
    trace
        .departure()
        .obstacle()
        .ifPresent(why -> lines.add("  it was sent, but its transaction is unknown: " + why));
    delivery()
        .ifPresent(mark ->
            lines.addAll(
                stageLines(outcome().orElseThrow(), id.stream().destination(), mark, destination)));
    trace
        .arrival()
        .obstacle()
        .ifPresent(
            why -> lines.add("  it may have been executed, or have failed or expired: " + why));
    reason().ifPresent(reason -> lines.add("  reason: " + reason));
    lines.addAll(tokens.lines(id));
    boolean hasFailed =
        trace.arrival().found().filter(found -> found.outcome() != Outcome.EXECUTED).isPresent();
    if (hasFailed
        && tokens.transfer().isPresent()
        && tokens.refund().isEmpty()
        && tokens.routed().isEmpty()) {
      lines.add(MessageLifecycle.unconfirmedRefundLine(id.toString()));
    }
    lines.add(MessageLifecycle.statusLine(verdict.status())); // The lines above explain any gap.
    return lines;
  }

  Fields toJson() {
    List<Stage> stages = new ArrayList<>();
    Map<String, String> display = new LinkedHashMap<>();
    trace
        .departure()
        .found()
        .ifPresent(mark -> {
          stages.add(new Stage("sent", mark.at(), mark.block()));
          display(mark, source).ifPresent(text -> display.put("sourceTransaction", text));
        });
    delivery()
        .ifPresent(mark -> {
          stages.add(new Stage("executed", mark.at(), mark.block()));
          display(mark, destination).ifPresent(text -> display.put("deliveryTransaction", text));
        });
    Map<String, String> unavailable = new LinkedHashMap<>();
    trace.departure().obstacle().ifPresent(why -> unavailable.put("sent", why));
    trace.arrival().obstacle().ifPresent(why -> unavailable.put("executed", why));
    MessageVerdict verdict = ChainVerdict.of(trace.arrival(), tokens);
    return new Fields(
        state(verdict).orElse("sent"),
        verdict.status().word(),
        verdict.unknown(),
        stages,
        trace.departure().found().map(ChainLocation::transaction),
        outcome(),
        delivery().map(ChainLocation::transaction),
        reason(),
        display,
        unavailable,
        tokens);
  }

  /** Returns the word for the message's state, or empty while the message is in flight. */
  private Optional<String> state(MessageVerdict verdict) {
    MessageState state = verdict.commandState();
    return state == MessageState.SENT
        ? trace.arrival().obstacle().map(_ -> "arrived")
        : Optional.of(state.word());
  }

  private Optional<String> outcome() {
    return trace
        .arrival()
        .found()
        .map(arrival -> arrival.outcome().name().toLowerCase(Locale.ROOT));
  }

  private Optional<ChainLocation> delivery() {
    return trace.arrival().found().map(Arrival::mark);
  }

  private Optional<String> reason() {
    return trace.arrival().found().map(Arrival::reason).filter(reason -> !reason.isEmpty());
  }

  private static Optional<String> display(ChainLocation mark, Notation notation) {
    return notation.equals(Notation.HEX)
        ? Optional.empty()
        : Optional.of(notation.hash(Hash32.fromHex(mark.transaction())));
  }

  private static List<String> stageLines(
      String stage, RsmId chain, ChainLocation mark, Notation notation) {
    return List.of(
        String.format(
            Locale.ROOT,
            "  %-8s  %s  %s, block %d",
            stage,
            mark.at(),
            chainLabel(chain),
            mark.block()),
        "            transaction " + display(mark, notation).orElse(mark.transaction()));
  }
}
