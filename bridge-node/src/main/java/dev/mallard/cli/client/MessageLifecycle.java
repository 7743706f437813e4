package dev.mallard.cli.client;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.mallard.chain.Printable;
import dev.mallard.chain.TimedWait;
import dev.mallard.node.status.MessageFacts;
import dev.mallard.node.status.MessageGaps;
import dev.mallard.node.status.MessageStatus;
import dev.mallard.node.status.MessageVerdict;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.text.TextTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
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
          "sender",
          "recipient",
          "sourceTransaction",
          "receiptTransaction",
          "sourceFamily",
          "destinationFamily",
          "deadlineAt",
          "bundle",
          "epoch");

  /** The fields that change when a failed message is executed again. */
  private static final List<String> RESULT_FIELDS =
      List.of("outcome", "reason", "deliveryTransaction");

  /**
   * The output line that marks an entry as one of the bridge's own messages, rather than an
   * application's.
   */
  public static final String SYSTEM_LINE =
      "  a system entry: the bridge's own message, such as a validator set update or a response";

  /** A block's timestamp can precede its transactions by about one block interval. */
  private static final long BLOCK_TIME_TOLERANCE_MILLIS = 15_000;

  private static final Duration REMOTE_STATUS_TIMEOUT = Duration.ofSeconds(1);

  private static final Set<MessageStatus> UNPAID =
      Set.of(MessageStatus.FAILED, MessageStatus.EXPIRED, MessageStatus.CANCELLED);

  private final String id;
  private final Map<Integer, Reached> stages = new TreeMap<>();
  private final Map<String, String> fields = new TreeMap<>();
  private final Map<String, JsonNode> values = new TreeMap<>();

  /**
   * The text of those fields that their chain writes in a notation other than hex, such as Algorand
   * addresses.
   */
  private final Map<String, String> display = new TreeMap<>();

  private final MessageWaits waits = new MessageWaits();
  private long payloadBytes;
  private boolean isSystem;
  private MessageFacts facts = MessageFacts.NONE;
  private Optional<Unknown> gap = Optional.empty();
  private boolean isReportedFinal;
  private Optional<String> untakenAnswer = Optional.empty();

  MessageLifecycle(String id) {
    this.id = id;
  }

  /** A node's report of when a message reached a stage. */
  private record Reached(long millis, String node, Optional<String> clock) {
    boolean isBlockTime() {
      return clock.equals(Optional.of("block"));
    }

    Reached preferred(Reached other) {
      if (isBlockTime() != other.isBlockTime()) {
        return isBlockTime() ? this : other;
      }
      return millis <= other.millis ? this : other;
    }
  }

  /**
   * The machine-readable form of a message's lifecycle. {@code fields} holds fields of {@code
   * /v1/messages/{id}} as the nodes sent them.
   */
  @JsonPropertyOrder({
    "state",
    "status",
    "unknown",
    "settled",
    "stages",
    "fields",
    "untakenAnswer",
    "waitsOn"
  })
  public record Summary(
      String state,
      String status,
      Optional<Unknown> unknown,
      boolean settled,
      List<Stage> stages,
      @JsonAnyGetter Map<String, JsonNode> fields,
      Optional<String> untakenAnswer,
      List<String> waitsOn) {}

  /**
   * A step in a message's lifecycle, such as "certified", with its block's time, or else the
   * earliest time at which a node observed it, and the reporting node's name.
   */
  public record Stage(String stage, Instant at, String node, Optional<String> clock) {}

  /**
   * Queries all nodes for a message and merges their responses. Returns empty if no reachable node
   * knows the message.
   *
   * @param nodes the nodes' clients, by node name
   * @param id the message id, in the form {@code SOURCE-DESTINATION-INDEX}
   */
  public static Optional<MessageLifecycle> read(Map<String, NodeApi> nodes, String id) {
    Map<String, JsonNode> reports = new LinkedHashMap<>();
    TimedWait waiting = new TimedWait(REMOTE_STATUS_TIMEOUT, _ -> {}, InstantSource.system());
    nodes.forEach((name, node) -> node.message(id).ifPresent(json -> reports.put(name, json)));
    if (reports.isEmpty()) {
      return Optional.empty();
    }
    // A request for a message makes the node ask the other chain's nodes for its status. So repeat
    // the request briefly, because a later response usually has that status.
    while (reports.values().stream().allMatch(MessageLifecycle::isAskingRemote)
        && waiting.pause("")) {
      reports.replaceAll(
          (name, last) -> Objects.requireNonNull(nodes.get(name)).message(id).orElse(last));
    }
    MessageLifecycle lifecycle = of(id, reports);
    if (lifecycle.display.containsKey("sourceTransaction")
        && !lifecycle.display.containsKey("sender")) {
      // The entry holds only a hash of the sending account. Fetch the message's details, which take
      // the address from the source transaction.
      nodes.values().stream()
          .flatMap(node -> node.details(id).stream())
          .findFirst()
          .ifPresent(details -> lifecycle.addDisplay("sender", details));
    }
    lifecycle.nameToken(nodes.values().stream().flatMap(node -> node.deployment().stream()));
    return Optional.of(lifecycle)
        .filter(merged -> !merged.stages.isEmpty() || merged.gap.isPresent());
  }

  private static boolean isAskingRemote(JsonNode message) {
    return message.at("/wait/kind").asString("").equals(Wait.Kind.REMOTE_STATUS.word());
  }

  /**
   * Merges the nodes' reports of a message. If any node knows the message's status, the nodes that
   * do not may be outdated, and supply only the facts that never change. A node that reports that
   * the outcome may be a forged message's overrides the others.
   */
  static MessageLifecycle of(String id, Map<String, JsonNode> reports) {
    MessageLifecycle lifecycle = new MessageLifecycle(id);
    boolean isRouted = reports.values().stream().anyMatch(MessageLifecycle::hasRoute);
    boolean hasDiverged =
        reports.values().stream().anyMatch(json -> new ReportedMessage(json).hasDiverged());
    // Prefer the nodes that know the message's token route. Any other node mistakes the message's
    // execution for the payment of the transfer.
    Predicate<JsonNode> isInformed =
        json -> hasDiverged ? new ReportedMessage(json).hasDiverged() : !isRouted || hasRoute(json);
    boolean isKnown =
        reports.values().stream()
            .filter(isInformed)
            .anyMatch(json -> new ReportedMessage(json).gap().isEmpty());
    boolean isReceiptKnown =
        !hasDiverged
            && reports.values().stream()
                .anyMatch(json -> hasReceipt(json) && new ReportedMessage(json).gap().isEmpty());

    reports.forEach((node, json) -> {
      Optional<Unknown> reported = new ReportedMessage(json).gap();
      // Ignore a destination node's report that the sending contract failed to handle the response,
      // if a source node reports the receipt. The destination's report may be outdated, because
      // that node learns of a retry only after the next request.
      boolean isSuperseded = isReceiptKnown && json.has("untakenAnswer") && !hasReceipt(json);
      if (isSuperseded || !isInformed.test(json) || (isKnown && reported.isPresent())) {
        lifecycle.addHistory(node, json);
      } else {
        lifecycle.onMessage(node, json);
        lifecycle.gap = lifecycle.gap.filter(Unknown::resolvesItself).or(() -> reported);
      }
    });
    return lifecycle;
  }

  private static boolean hasRoute(JsonNode message) {
    return message.path("transfer").has("route");
  }

  private static boolean hasReceipt(JsonNode message) {
    return new ReportedMessage(message).facts().has(MessageStage.RECEIPT);
  }

  /**
   * Adds the token's symbol and decimals to the transfer's description, from the first {@code
   * /v1/deployment} response that lists the token.
   */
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
    addHistory(node, message);
    MessageFacts reported = new ReportedMessage(message).facts();
    if (reported.isExecuted() && !facts.isExecuted()) {
      fields.remove("reason");
      values.remove("reason");
    }
    facts = facts.merge(reported);
    isReportedFinal |= message.path("isFinal").asBoolean(true);
    if (reported.outcome().equals(facts.outcome())) {
      addFields(RESULT_FIELDS, message);
    }
    JsonNode transfer = message.path("transfer");
    if (!transfer.isMissingNode()
        && transfer.path("display").size()
            >= values.getOrDefault("transfer", transfer).path("display").size()) {
      fields.put("transfer", TransferText.of(transfer, TokenMetadata.UNKNOWN));
      values.put("transfer", transfer);
    }
    if (message.has("untakenAnswer")) {
      untakenAnswer = Optional.of(message.path("untakenAnswer").asString(""));
    }
    waits.add(node, message);
  }

  private void addHistory(String node, JsonNode message) {
    isSystem |= message.path("isSystem").asBoolean(false);
    payloadBytes = Math.max(payloadBytes, message.path("payloadBytes").asLong(0));
    for (JsonNode stage : message.path("stages")) {
      String name = stage.path("stage").asString("");
      if (STAGES.contains(name)) {
        Optional<String> clock =
            stage.optional("clock").map(word -> Printable.of(word.asString("")));
        stages.merge(
            STAGES.indexOf(name),
            new Reached(stage.path("millis").asLong(0), node, clock),
            Reached::preferred);
      }
    }
    addFields(FIELDS, message);
  }

  private void addFields(List<String> names, JsonNode message) {
    for (String field : names) {
      if (message.has(field)) {
        fields.put(field, message.path(field).asString(""));
        values.put(field, message.path(field));
      }
      addDisplay(field, message);
    }
  }

  /**
   * Records that a token route has sent the message, although no node knows that route. The nodes
   * then cannot tell whether the transfer was paid.
   */
  public void markAsUnlistedRoute() {
    facts =
        facts
            .with(MessageFacts.Flag.TRANSFER, true)
            .with(MessageFacts.Flag.REPORTED_BY_CLAIM, true)
            .with(MessageFacts.Flag.PAYOUT_UNSEEN, true);
    gap =
        Optional.of(new Unknown(Unknown.REMOTE_SILENT.reason(), "the nodes do not list its route"));
  }

  /** Returns a node's report that the outcome may be that of a forged message. */
  public Optional<Unknown> divergence() {
    return gap.filter(why -> why.reason().equals(Unknown.DIVERGED_REASON));
  }

  /** Returns whether no node knows the status or expects to learn it. */
  public boolean isUnknownToNodes() {
    return gap.filter(why -> !why.resolvesItself()).isPresent();
  }

  /**
   * Returns whether the nodes report that the transfer's refund was paid or is delayed, or report
   * another result of a request for that refund. The user then needs no hint to run {@code mallard
   * claim}.
   */
  public boolean hasRefund() {
    MessageVerdict verdict = verdict();
    return verdict.claim().isPresent()
        || EnumSet.of(MessageStatus.REFUND_DELAYED, MessageStatus.REFUNDED)
            .contains(verdict.status());
  }

  private boolean isRouted() {
    return values.get("transfer") instanceof ObjectNode transfer && transfer.has("route");
  }

  private MessageVerdict verdict() {
    return new MessageVerdict(
        facts.with(MessageFacts.Flag.RESPONSE_UNSEEN, gap.isPresent()), new MessageGaps(gap, gap));
  }

  String state() {
    return verdict().commandState().word();
  }

  boolean isSettled() {
    return gap.isEmpty() && new MessageVerdict(facts, MessageGaps.NONE).isSettled();
  }

  /**
   * Returns whether to show what the nodes say that the message waits for. That is omitted if the
   * sending contract failed to handle the response, which explains the delay better.
   */
  private boolean showsWaits() {
    return !isSettled() && untakenAnswer.isEmpty();
  }

  /** Returns the message's lifecycle in machine-readable form. */
  public Summary summary() {
    List<Stage> rows = new ArrayList<>();
    stages.forEach((stageIndex, reached) ->
        rows.add(
            new Stage(
                STAGES.get(stageIndex),
                Instant.ofEpochMilli(reached.millis()),
                reached.node(),
                reached.clock())));
    List<String> reasons = showsWaits() ? waits.verbatim() : List.of();
    MessageVerdict verdict = verdict();
    Map<String, JsonNode> merged = new TreeMap<>(values);
    if (values.get("transfer") instanceof ObjectNode transfer) {
      verdict
          .claim()
          .ifPresent(
              claim -> merged.put("transfer", transfer.deepCopy().put("claim", claim.word())));
    }
    return new Summary(
        state(),
        verdict.status().word(),
        verdict.unknown(),
        isSettled(),
        rows,
        merged,
        untakenAnswer,
        reasons);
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

  /** Returns the line for a token route's transfer that is neither paid nor refunded. */
  public static String unrequestedRefundLine(String id) {
    return "  refund: a route refunds only on request; run `mallard claim " + id + "`";
  }

  /** Returns the line that shows a status. */
  public static String statusLine(MessageStatus status) {
    return "  status: " + status.word();
  }

  /** Returns the line with a message's status, and the reason if it is unknown. */
  private static String statusLine(MessageVerdict verdict) {
    return statusLine(verdict.status())
        + verdict.unknown().map(gap -> " (" + gap.detail() + ")").orElse("");
  }

  /**
   * Returns whether a node observed a stage only after the block of a later stage, as happens after
   * the node's outage.
   */
  private boolean wasSeenLate(int stageIndex, Reached reached) {
    return !reached.isBlockTime()
        && stages.entrySet().stream()
            .filter(later -> later.getKey() > stageIndex && later.getValue().isBlockTime())
            .anyMatch(later ->
                reached.millis() - later.getValue().millis() > BLOCK_TIME_TOLERANCE_MILLIS);
  }

  /** Returns the message's lifecycle as human-readable lines. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("message " + id + ": " + state());
    MessageVerdict verdict = verdict();
    lines.add(statusLine(verdict));
    // Only the nodes know whether the block with the outcome is finalized, so say if none of them
    // reports that.
    if (verdict.isFinal() && !isReportedFinal) {
      lines.add("  no node reports this result as final yet");
    }
    TextTable table = new TextTable(List.of("  stage", "at", "after", "clock", "first seen by"));
    long begin = stages.values().stream().mapToLong(Reached::millis).findFirst().orElse(0);
    stages.forEach((stageIndex, reached) ->
        table.row(
            List.of(
                "  " + STAGES.get(stageIndex),
                Instant.ofEpochMilli(reached.millis()).toString(),
                wasSeenLate(stageIndex, reached)
                    ? "seen late"
                    : String.format(Locale.ROOT, "%.1f s", (reached.millis() - begin) / 1000.0),
                reached.clock().orElse(""),
                reached.node())));
    lines.addAll(table.lines());
    if (isSystem) {
      lines.add(SYSTEM_LINE);
    }
    fields.forEach(
        (name, value) -> lines.add("  " + name + ": " + display.getOrDefault(name, value)));
    untakenAnswer.ifPresent(answer ->
        lines.add(
            (facts.has(MessageFacts.Flag.TRANSFER) && !facts.isExecuted()
                    ? "  its refund reverted or ran out of gas:"
                    : "  its response failed in the sending contract: once that is fixed,")
                + " any account may retry "
                + answer
                + " with `mallard retry "
                + id
                + "`"));
    if (showsWaits()) {
      waits.causes(fields.containsKey("outcome")).forEach(wait -> lines.add("  waits: " + wait));
    }
    if (verdict.status() == MessageStatus.REFUNDED) {
      lines.add("  the tokens were refunded");
    }
    if (verdict.claim().isPresent()) {
      lines.add(
          switch (verdict.claim().get()) {
            case DELAYED ->
                "  it was claimed, and the refund is delayed; see `mallard release " + id + "`";
            case REFUNDED -> "  a claim has refunded the tokens";
          });
    } else if (isRouted() && UNPAID.contains(verdict.status())) {
      lines.add(unrequestedRefundLine(id));
    } else if (verdict.status() == MessageStatus.CANCELLED) {
      lines.add("  if it is not refunded yet, see `mallard claim " + id + "`");
    }
    return lines;
  }
}
