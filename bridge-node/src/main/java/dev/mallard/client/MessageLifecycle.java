package dev.mallard.client;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.mallard.chain.Printable;
import dev.mallard.family.model.token.TokenMetadata;
import dev.mallard.text.TextTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The lifecycle of one message, merged from the reports of several nodes. */
public final class MessageLifecycle {
  /** The stages that a message passes through, in order. */
  private static final List<String> STAGES =
      List.of(
          "sent", "finalized", "certified", "crossed", "held", "quacked", "executed", "receipt");

  private static final List<String> FIELDS =
      List.of(
          "outcome",
          "reason",
          "sender",
          "recipient",
          "sourceTransaction",
          "deliveryTransaction",
          "receiptTransaction",
          "sourceFamily",
          "destinationFamily",
          "deadlineAt",
          "bundle",
          "epoch");

  /** The line that explains a system entry. */
  public static final String SYSTEM_LINE =
      "  a system entry: the bridge's own message, such as a validator set update or a response";

  private final String id;
  private final Map<Integer, Reached> stages = new TreeMap<>();
  private final Map<String, String> fields = new TreeMap<>();
  private final Map<String, JsonNode> values = new TreeMap<>();

  /** The fields that a chain writes in a notation other than hex. */
  private final Map<String, String> display = new TreeMap<>();

  private final MessageWaits waits = new MessageWaits();
  private long payloadBytes;
  private boolean receiptWanted;
  private boolean isReportedDelayed;
  private boolean isSystem;
  private boolean isPaid;
  private boolean isCancelled;
  private boolean isReportedByClaim;
  private Optional<String> untakenAnswer = Optional.empty();

  MessageLifecycle(String id) {
    this.id = id;
  }

  /**
   * A node's report of a stage.
   *
   * @param isRelayed whether the node has only the block's time, from the other chain's nodes
   */
  private record Reached(long millis, String node, boolean isRelayed) {
    Reached preferred(Reached other) {
      if (isRelayed != other.isRelayed) {
        return isRelayed ? other : this;
      }
      return millis <= other.millis ? this : other;
    }
  }

  /**
   * The machine-readable form of a message's lifecycle. {@code fields} holds fields of {@code
   * /v1/messages/{id}} as the nodes sent them.
   */
  @JsonPropertyOrder({"state", "settled", "stages", "fields", "untakenAnswer", "waitsOn"})
  public record Summary(
      String state,
      boolean settled,
      List<Stage> stages,
      @JsonAnyGetter Map<String, JsonNode> fields,
      Optional<String> untakenAnswer,
      List<String> waitsOn) {}

  /**
   * A step in a message's lifecycle, such as "certified", with the earliest time at which a node
   * observed it, or else its block's time, and that node's name.
   */
  public record Stage(String stage, Instant at, String node) {}

  /**
   * Queries all nodes for a message and merges their responses. Returns empty if no reachable node
   * knows the message.
   *
   * @param nodes the nodes' clients, by node name
   * @param id the message id, in the form {@code SOURCE-DESTINATION-INDEX}
   */
  public static Optional<MessageLifecycle> read(Map<String, NodeApi> nodes, String id) {
    MessageLifecycle lifecycle = new MessageLifecycle(id);
    nodes.forEach(
        (name, node) -> node.message(id).ifPresent(json -> lifecycle.onMessage(name, json)));
    if (lifecycle.display.containsKey("sourceTransaction")
        && !lifecycle.display.containsKey("sender")) {
      // The entry holds only a hash of the sending account, whose address is in the transaction.
      nodes.values().stream()
          .flatMap(node -> node.details(id).stream())
          .findFirst()
          .ifPresent(details -> lifecycle.addDisplay("sender", details));
    }
    lifecycle.nameToken(nodes.values().stream().flatMap(node -> node.deployment().stream()));
    return lifecycle.stages.isEmpty() ? Optional.empty() : Optional.of(lifecycle);
  }

  /** Takes a transfer's symbol and decimals from the first deployment that lists its token. */
  void nameToken(Stream<JsonNode> deployments) {
    JsonNode transfer = values.get("transfer");
    if (transfer != null) {
      deployments
          .flatMap(deployment -> TransferText.find(transfer, deployment).stream())
          .findFirst()
          .ifPresent(token -> fields.put("transfer", TransferText.of(transfer, token)));
    }
  }

  private void addDisplay(String field, JsonNode response) {
    JsonNode text = response.path("display").path(field);
    if (text.isString()) {
      display.put(field, Printable.of(text.asString()));
      ObjectNode all = JsonMapper.shared().createObjectNode();
      display.forEach(all::put);
      values.put("display", all);
    }
  }

  void onMessage(String node, JsonNode message) {
    isSystem |= message.path("isSystem").asBoolean(false);
    List<String> relayed = relayedStages(message);
    for (JsonNode stage : message.path("stages")) {
      int stageIndex = STAGES.indexOf(stage.path("stage").asString(""));
      if (stageIndex >= 0) {
        stages.merge(
            stageIndex,
            new Reached(
                stage.path("millis").asLong(0), node, relayed.contains(STAGES.get(stageIndex))),
            Reached::preferred);
      }
    }
    for (String field : FIELDS) {
      if (message.has(field)) {
        fields.put(field, message.path(field).asString(""));
        values.put(field, message.path(field));
      }
      addDisplay(field, message);
    }
    JsonNode transfer = message.path("transfer");
    if (!transfer.isMissingNode()) {
      if (transfer.path("display").size()
          >= values.getOrDefault("transfer", transfer).path("display").size()) {
        fields.put("transfer", TransferText.of(transfer, TokenMetadata.UNKNOWN));
        values.put("transfer", transfer);
      }
      isCancelled |= "Cancelled".equals(message.at("/error/name").asString(""));
      boolean isWaiting = transfer.has("waits");
      isReportedDelayed |= isWaiting;
      isPaid |= !isWaiting && isExecutedAtDestination(message);
    }
    if (message.has("untakenAnswer")) {
      untakenAnswer = Optional.of(message.path("untakenAnswer").asString(""));
    }
    payloadBytes = Math.max(payloadBytes, message.path("payloadBytes").asLong(0));
    isReportedByClaim |= message.path("isReportedByClaim").asBoolean(false);
    receiptWanted |= message.path("wantsReceipt").asBoolean(false);
    if (message.has("waitsOn")) {
      waits.add(node, message.path("waitsOn").asString(""), message.has("outcome"));
    }
  }

  /**
   * Returns whether a destination node reports the message as executed. If it shows no delayed
   * payout, it overrides other nodes' reports of a delay, because destination nodes are the first
   * to learn that a payout has been released.
   */
  private static boolean isExecutedAtDestination(JsonNode message) {
    return "executed".equals(message.path("outcome").asString("")) && isFromDestination(message);
  }

  /** Only destination nodes report the stage "held". */
  private static boolean isFromDestination(JsonNode message) {
    return hasStage(message, "held");
  }

  /**
   * Returns the stages that the reporting node may have learned from the other chain's nodes. Only
   * source nodes report the stage "finalized". A report without it or "held" can come from either
   * chain: a destination node may have crashed before it stored the bundle.
   */
  private static List<String> relayedStages(JsonNode message) {
    if (isFromDestination(message)) {
      return List.of("sent", "receipt");
    }
    return hasStage(message, "finalized") ? List.of("executed") : List.of("executed", "receipt");
  }

  private static boolean hasStage(JsonNode message, String stage) {
    return message
        .path("stages")
        .valueStream()
        .anyMatch(s -> stage.equals(s.path("stage").asString("")));
  }

  private boolean isDelayed() {
    return isReportedDelayed && !isPaid && !isPayoutCancelled();
  }

  /** A payout's cancellation is final, whereas a cancelled refund can be delayed again. */
  private boolean isPayoutCancelled() {
    return isCancelled && "executed".equals(fields.get("outcome"));
  }

  /**
   * Returns "failed" if the payout was cancelled, and "delayed" while it is delayed; otherwise the
   * outcome of the message's execution, such as "expired", if it is known; otherwise the last
   * lifecycle stage that the message has reached.
   */
  String state() {
    if (isPayoutCancelled()) {
      return "failed";
    }
    if (isDelayed()) {
      return "delayed";
    }
    return stages.keySet().stream()
        .reduce(Math::max)
        .map(STAGES::get)
        .map(stage ->
            "executed".equals(stage) || "receipt".equals(stage)
                ? fields.getOrDefault("outcome", stage)
                : stage)
        .orElse("unknown");
  }

  /**
   * Returns whether the message has reached its final state: the Inbox has processed it with any
   * outcome, its receipt has arrived if one was requested, no payout is delayed, and no response to
   * a failed or expired message needs a retry.
   */
  boolean isSettled() {
    return !isDelayed()
        && (untakenAnswer.isEmpty() || "executed".equals(fields.get("outcome")))
        && (stages.containsKey(STAGES.indexOf("receipt"))
            || (!receiptWanted && stages.containsKey(STAGES.indexOf("executed"))));
  }

  /** A relayed receipt is no proof: nodes of 0.2.0 relay it even if the refund needs a retry. */
  private boolean isRefunded() {
    Reached receipt = stages.get(STAGES.indexOf("receipt"));
    return isRefundAutomatic() && receipt != null && !receipt.isRelayed() && isSettled();
  }

  /** Returns whether this is a failed or expired transfer that is refunded without a claim. */
  private boolean isRefundAutomatic() {
    return fields.containsKey("transfer")
        && List.of("failed", "expired").contains(state())
        && !isCancelled
        && !isReportedByClaim;
  }

  /** Destination nodes cannot tell a response that needs a retry from a receipt in flight. */
  private boolean showsWaits() {
    return !isSettled() && untakenAnswer.isEmpty();
  }

  /** Returns the message's lifecycle in machine-readable form. */
  public Summary summary() {
    List<Stage> rows = new ArrayList<>();
    stages.forEach((stageIndex, reached) ->
        rows.add(
            new Stage(
                STAGES.get(stageIndex), Instant.ofEpochMilli(reached.millis()), reached.node())));
    List<String> reasons = showsWaits() ? waits.verbatim() : List.of();
    return new Summary(state(), isSettled(), rows, values, untakenAnswer, reasons);
  }

  /**
   * Returns a field of {@code /v1/messages/{id}} as text, or empty if no node sent it or this class
   * does not keep that field.
   */
  public Optional<String> field(String name) {
    return Optional.ofNullable(fields.get(name));
  }

  public long payloadBytes() {
    return payloadBytes;
  }

  /** Returns the line for a failed or expired transfer whose refund a command could not observe. */
  public static String unconfirmedRefundLine(String id) {
    return "  refund: not confirmed; check the refund address's balance, or ask a bridge node of the"
        + (" source chain. If it does not arrive, run `mallard claim " + id + "`");
  }

  /** Returns the message's lifecycle as human-readable lines. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("message " + id + ": " + state());
    TextTable table = new TextTable(List.of("  stage", "at", "after", "first seen by"));
    long begin = stages.values().iterator().next().millis();
    stages.forEach((stageIndex, reached) ->
        table.row(
            List.of(
                "  " + STAGES.get(stageIndex),
                Instant.ofEpochMilli(reached.millis()).toString(),
                String.format(Locale.ROOT, "%.1f s", (reached.millis() - begin) / 1000.0),
                reached.node())));
    lines.addAll(table.lines());
    if (isSystem) {
      lines.add(SYSTEM_LINE);
    }
    fields.forEach(
        (name, value) -> lines.add("  " + name + ": " + display.getOrDefault(name, value)));
    untakenAnswer.ifPresent(answer ->
        lines.add(
            "  its response failed in the sending contract: once that is fixed, any account may"
                + " retry "
                + answer
                + " with `mallard retry "
                + id
                + "`"));
    if (showsWaits()) {
      waits.causes(fields.containsKey("outcome")).forEach(wait -> lines.add("  waits: " + wait));
    }
    if (isRefunded()) {
      lines.add("  the tokens were refunded");
    } else if (isRefundAutomatic() && !stages.containsKey(STAGES.indexOf("finalized"))) {
      lines.add(unconfirmedRefundLine(id)); // No node of the source chain has answered.
    }
    if (isCancelled && !isDelayed()) {
      lines.add("  if it is not refunded yet, see `mallard claim " + id + "`");
    }
    return lines;
  }
}
