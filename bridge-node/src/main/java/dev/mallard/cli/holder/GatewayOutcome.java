package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Printable;
import dev.mallard.cli.client.MessageLifecycle;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.status.MessageStatus;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.History.GatewayResult;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Whether a message that the Inbox has executed then failed in the ERC-7786 gateway. The gateway
 * contract passes the message on to an application. If that call fails, the gateway stores the
 * message for a retry instead of reverting, so the Inbox records a success.
 *
 * @param failure the reason why the application failed, present while the gateway stores the
 *     message
 * @param error the reason why the gateway could not be read
 */
record GatewayOutcome(Optional<String> failure, Optional<String> error) {
  /** The outcome that reports neither a failure in the ERC-7786 gateway nor an error reading it. */
  static final GatewayOutcome NONE = new GatewayOutcome(Optional.empty(), Optional.empty());

  /**
   * Asks bridge nodes whether a message failed in the ERC-7786 gateway. Uses the first node whose
   * response shows that the message was delivered, and returns empty if there is none.
   */
  static Optional<GatewayOutcome> ofNodes(MessageId id, Collection<NodeApi> nodes) {
    return nodes.stream()
        .flatMap(node -> node.details(id.toString()).stream())
        .filter(details -> details.has("delivery"))
        .findFirst()
        .map(
            details -> details.optional("gatewayFailure").map(one -> one.path("text").asString("")))
        .map(failure -> new GatewayOutcome(failure, Optional.empty()));
  }

  /**
   * Reads the outcome from the destination chain if the message's recipient is that chain's
   * gateway, and returns {@link #NONE} otherwise.
   */
  static GatewayOutcome ofRecipient(
      Chains chains,
      MessageId id,
      ChainDescriptor destination,
      String recipient,
      String deliveredIn) {
    return destination.gateway().filter(one -> one.toHex().equalsIgnoreCase(recipient)).isPresent()
        ? ofChain(chains, id, destination, deliveredIn)
        : NONE;
  }

  /**
   * Reads whether a message failed in the ERC-7786 gateway that the destination's chain file names.
   * Returns {@link #NONE} if the file names no gateway.
   *
   * @param deliveredIn the hash of the delivery transaction, or an empty text if it is unknown
   */
  static GatewayOutcome ofChain(
      Chains chains, MessageId id, ChainDescriptor destination, String deliveredIn) {
    if (destination.gateway().isEmpty()) {
      return NONE;
    }
    try {
      if (!deliveredIn.matches("0x\\p{XDigit}{64}")) {
        throw new IOException("no node reports the transaction that delivered it");
      }
      return new GatewayOutcome(
          chains
              .openUnchecked(destination)
              .history()
              .gatewayResult(id, destination.gateway().get(), Hash32.fromHex(deliveredIn))
              .flatMap(GatewayResult::failure)
              .map(stored -> Families.of(destination).explain(stored.reason()).text()),
          Optional.empty());
    } catch (IOException unreadable) {
      return new GatewayOutcome(
          Optional.empty(), Optional.of(String.valueOf(unreadable.getMessage())));
    }
  }

  /**
   * Returns a copy of a message's status report, with added lines if the message failed in the
   * gateway or the gateway could not be read. A failure also overwrites the report's first line, so
   * the caller must put the message's state in that line.
   */
  List<String> addTo(MessageId id, List<String> report) {
    List<String> lines = new ArrayList<>(report);
    failure.ifPresent(reason -> {
      lines.set(0, "message " + id + ": failed in the gateway");
      lines.remove(MessageLifecycle.statusLine(MessageStatus.DELIVERED));
      lines.add("  the Inbox executed it, but its application failed: " + Printable.of(reason));
      lines.add("  the ERC-7786 gateway stores it: remove the cause, and run `" + retry(id) + "`");
    });
    error.ifPresent(cause -> {
      Collections.replaceAll(
          lines,
          MessageLifecycle.statusLine(MessageStatus.DELIVERED),
          MessageLifecycle.statusLine(MessageStatus.UNKNOWN));
      lines.add("  could not check whether it failed in the ERC-7786 gateway: " + cause);
    });
    return lines;
  }

  /**
   * The fields of a message's {@code --json} report that describe its failure in the ERC-7786
   * gateway, or why the gateway could not be read.
   */
  record Fields(Optional<Failure> gatewayFailure, Optional<String> gatewayError) {}

  record Failure(String text, String retry) {}

  Fields toJson(MessageId id) {
    return new Fields(failure.map(reason -> new Failure(reason, retry(id))), error);
  }

  /**
   * Returns a message's {@code --json} report with its status corrected for the application behind
   * the gateway: failed if that application has failed, and unknown instead of delivered if the
   * gateway could not be read.
   */
  Object withStatus(Object report) {
    if (equals(NONE)) {
      return report;
    }
    ObjectNode json = JsonMapper.shared().readValue(Json.write(report), ObjectNode.class);
    if (failure.isPresent()) {
      return json.put("status", MessageStatus.FAILED.word());
    }
    boolean isDelivered = json.path("status").asString("").equals(MessageStatus.DELIVERED.word());
    return isDelivered ? json.put("status", MessageStatus.UNKNOWN.word()) : json;
  }

  private static String retry(MessageId id) {
    return "mallard gateway retry " + id;
  }
}
