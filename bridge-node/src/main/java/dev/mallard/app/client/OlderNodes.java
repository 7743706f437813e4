package dev.mallard.app.client;

import dev.mallard.node.api.json.StreamJson;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.MessageFacts;
import dev.mallard.node.status.MessageGaps;
import dev.mallard.node.status.MessageStatus;
import dev.mallard.node.status.MessageVerdict;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageStage;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Derives codes from the wording of nodes up to release 0.3.0, which send none. The texts here are
 * those of the releases: do not change them when a message is reworded.
 */
public final class OlderNodes {
  private static final Pattern NO_EPOCH = Pattern.compile("has no epoch yet|has no validators yet");
  private static final Pattern NOT_DEPLOYED =
      Pattern.compile("no contract at \\S+ in the finalized block");

  private OlderNodes() {}

  /**
   * Returns the check unchanged if it has a code. Otherwise adds the code and the subject, if it is
   * one of the checks on which commands decide.
   */
  public static Health withCode(Health check) {
    if (!check.code().isEmpty()) {
      return check;
    }
    String[] words = check.component().split(" ", 2);
    String subject = words.length == 2 ? words[1] : "";
    String code =
        switch (words[0]) {
          case "start" -> startCode(check.detail()).id();
          case "chain" ->
              (subject.isEmpty() ? HealthCode.CHAIN : HealthCode.REMOTE_NOT_SERVED).id();
          case "peers" -> check.detail().startsWith("connected stake") ? HealthCode.PEERS.id() : "";
          case "governance" -> HealthCode.GOVERNANCE.id();
          case "price" -> HealthCode.PRICE.id();
          case "fees" -> HealthCode.FEES.id();
          default -> "";
        };
    return new Health(
        check.component(),
        check.ok(),
        check.detail(),
        check.remedy(),
        check.isNotice(),
        code,
        chain(subject),
        Optional.of(subject).filter(text -> text.matches("[0-9]+-[0-9]+")));
  }

  /** Returns whether a stream in the status of a node of any release is halted by a reorg. */
  public static boolean isReorg(JsonNode stream) {
    return stream.has("haltCode")
        ? stream.path("haltCode").asString("").equals(StreamJson.REORG)
        : stream.path("halted").asString("").startsWith("finalized block ");
  }

  /** Returns the status of a message in the response of a node of any release. */
  public static MessageStatus status(JsonNode message) {
    if (message.has("status")) {
      return MessageStatus.parse(message.path("status").asString("")).orElse(MessageStatus.UNKNOWN);
    }
    MessageFacts facts = new ReportedMessage(message).facts();
    // These nodes call a message final when they stop waiting for the other chain's nodes.
    Optional<Unknown> gap =
        Optional.of(Unknown.REMOTE_SILENT).filter(_ -> message.path("isFinal").asBoolean(false));
    return new MessageVerdict(facts, new MessageGaps(gap, gap)).status();
  }

  /**
   * Returns whether a node's report of a refund can be trusted. A relayed receipt is no proof:
   * nodes of 0.2.0 relay it even if the refund needs a retry.
   */
  static boolean observesRefund(JsonNode message) {
    return message.has("status") || !relayedStages(message).contains("receipt");
  }

  /**
   * Returns the stages that a node without {@code clock} fields may have learned from the other
   * chain's nodes. Only destination nodes report the stage "held", and only source nodes
   * "finalized". A report with neither can come from either chain: a destination node may have
   * crashed before it stored the bundle.
   */
  static List<String> relayedStages(JsonNode message) {
    MessageFacts facts = new ReportedMessage(message).facts();
    if (facts.has(MessageStage.HELD)) {
      return List.of("sent", "receipt");
    }
    return facts.has(MessageStage.FINALIZED) ? List.of("executed") : List.of("executed", "receipt");
  }

  /** Reads a {@code waitsOn} sentence, and puts the node's name in place of "this node". */
  static MessageWaits.Cause cause(String node, String waitsOn) {
    String text = waitsOn.replace("this node", node).replace("; here: ", "; on " + node + ": ");
    return new MessageWaits.Cause(text.replaceFirst("waiting for .* to submit it", ""), text);
  }

  private static HealthCode startCode(String detail) {
    if (detail.equals("starting")) {
      return HealthCode.STARTING;
    }
    if (NO_EPOCH.matcher(detail).find()) {
      return HealthCode.START_NO_EPOCH;
    }
    return NOT_DEPLOYED.matcher(detail).find()
        ? HealthCode.START_NOT_DEPLOYED
        : HealthCode.START_FAILED;
  }

  private static Optional<Long> chain(String subject) {
    try {
      return Optional.of(Long.parseLong(subject));
    } catch (NumberFormatException notAChain) {
      return Optional.empty();
    }
  }
}
