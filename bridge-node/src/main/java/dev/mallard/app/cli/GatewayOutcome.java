package dev.mallard.app.cli;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Printable;
import dev.mallard.client.NodeApi;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.gateway.GatewayContract;
import dev.mallard.evm.gateway.GatewayMessages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What the ERC-7786 gateway adds to a message that the Inbox has executed. The gateway stores its
 * application's failure itself, so the Inbox sees success.
 *
 * @param failure why the application failed, while the gateway stores the message
 * @param error why the gateway could not be read
 */
record GatewayOutcome(Optional<String> failure, Optional<String> error) {
  /** No failure is stored. */
  static final GatewayOutcome NONE = new GatewayOutcome(Optional.empty(), Optional.empty());

  /** From the first node that has read the delivery's receipt. */
  static Optional<GatewayOutcome> ofNodes(MessageId id, Collection<NodeApi> nodes) {
    return nodes.stream()
        .flatMap(node -> node.details(id.toString()).stream())
        .filter(details -> details.has("delivery"))
        .findFirst()
        .map(
            details -> details.optional("gatewayFailure").map(one -> one.path("text").asString("")))
        .map(failure -> new GatewayOutcome(failure, Optional.empty()));
  }

  /** From the chain, which is asked only if the message's recipient is its gateway. */
  static GatewayOutcome ofRecipient(MessageId id, ChainFile destination, String recipient) {
    return destination.gateway().filter(one -> one.toHex().equalsIgnoreCase(recipient)).isPresent()
        ? ofChain(id, destination, destination.deploymentBlock())
        : NONE;
  }

  /**
   * From the gateway that the destination's file names.
   *
   * @param fromBlock no later than the delivery
   */
  static GatewayOutcome ofChain(MessageId id, ChainFile destination, long fromBlock) {
    if (destination.gateway().isEmpty()) {
      return NONE;
    }
    try (ChainClient chain = ChainClient.connect(destination)) {
      GatewayContract gateway = GatewayContract.open(new DeployedChain(destination, chain));
      return new GatewayOutcome(
          new GatewayMessages(gateway).failure(id, fromBlock), Optional.empty());
    } catch (IOException unread) {
      return new GatewayOutcome(Optional.empty(), Optional.of(String.valueOf(unread.getMessage())));
    }
  }

  /** A report whose first line is the message's state, with this outcome. */
  List<String> addTo(MessageId id, List<String> report) {
    List<String> lines = new ArrayList<>(report);
    failure.ifPresent(reason -> {
      lines.set(0, "message " + id + ": failed in the gateway");
      lines.add("  the Inbox executed it, but its application failed: " + Printable.of(reason));
      lines.add("  the ERC-7786 gateway stores it: remove the cause, and run `" + retry(id) + "`");
    });
    error.ifPresent(cause ->
        lines.add("  whether the ERC-7786 gateway stores a failure of it is unknown: " + cause));
    return lines;
  }

  /** For {@code --json}, beside {@code state} and {@code outcome} as the Inbox has them. */
  record Fields(Optional<Failure> gatewayFailure, Optional<String> gatewayError) {}

  record Failure(String text, String retry) {}

  Fields toJson(MessageId id) {
    return new Fields(failure.map(reason -> new Failure(reason, retry(id))), error);
  }

  private static String retry(MessageId id) {
    return "mallard gateway retry " + id;
  }
}
