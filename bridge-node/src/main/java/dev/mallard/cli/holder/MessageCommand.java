package dev.mallard.cli.holder;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Printable;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.cli.client.MessageLifecycle;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.NodeUrlOptions;
import dev.mallard.node.status.Unknown;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.flow.message.MessageTrace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mallard message}: shows the status of one message. */
@Command(
    name = "message",
    description = {
      "Show a message's status, from a node or, in less detail, from both chains.",
      "Exits with 1 if the message is not found, or if its stream has diverged."
    })
public final class MessageCommand extends BaseCommand {
  /** Keeps a node from flooding the terminal. */
  private static final int LINE_CHARS_MAX = 10_000;

  @Parameters(paramLabel = "ID", description = "SOURCE-DESTINATION-INDEX, as in 31337-31338-7.")
  private String text = "";

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeUrlOptions nodes = new NodeUrlOptions();
  @Mixin private AcceptOption accept = new AcceptOption();
  @Mixin private JsonOption json = new JsonOption();

  /**
   * The {@code --json} report.
   *
   * @param message the status reported by the nodes or read from the chains; for a message that was
   *     not found, the reason why it may exist
   */
  record Report(
      String id,
      boolean known,
      @JsonUnwrapped Record message,
      @JsonUnwrapped GatewayOutcome.Fields gateway,
      @JsonUnwrapped Settlement settlement) {}

  record Missing(Optional<Unknown> unknown) {
    /** A missing message has that reason only if the node does not serve its stream. */
    private boolean isServed() {
      return unknown.filter(gap -> gap.reason().equals(Unknown.NOT_SERVED.reason())).isEmpty();
    }
  }

  @Override
  public Integer call() throws IOException {
    require(
        !isTransaction(text),
        "give a message ID, as in 31337-31338-7. To find a transaction's messages, use a node's"
            + " explorer or /v1/messages?tx=; for a transfer, also `mallard transfer --follow`");
    MessageId id = messageId(text);
    Map<String, NodeApi> apis = nodes.nodesByName(bridge.folder());
    Optional<Unknown> own =
        warnOfForgeries(id).stream()
            .filter(doubt -> doubt.hidesOutcomeOf(id))
            .map(doubt -> new Unknown(Unknown.DIVERGED_REASON, doubt.text()))
            .findFirst();
    boolean hidesForgery = !accept.accepts(QuoteCode.STREAM_DIVERGED.id());
    Optional<MessageLifecycle> reported =
        own.isPresent() && hidesForgery
            ? Optional.empty()
            : MessageLifecycle.read(apis, id.toString());
    Optional<Unknown> diverged = own.or(() -> reported.flatMap(MessageLifecycle::divergence));
    if (own.isEmpty()) {
      diverged.ifPresent(why -> warn("a node reports that " + why.detail()));
    }
    if (diverged.isPresent() && hidesForgery) {
      return showMissing(
          id,
          diverged,
          ": unknown, because its stream may have diverged. To see what may be a forged copy, add --accept "
              + QuoteCode.STREAM_DIVERGED.id());
    }
    if (reported.isPresent()) {
      if (isUnrecognizedTransfer(id, reported.get())) {
        reported.get().markAsUnlistedRoute();
      }
      if (!reported.get().isUnknownToNodes() || !tryChains(id)) {
        showFromNodes(id, reported.get(), apis);
      }
      return ExitCode.OK;
    }
    List<Missing> responses = whyMissing(id, apis.values());
    // A node that does not serve the stream counts only if no other node does.
    List<Missing> serving = responses.stream().filter(Missing::isServed).toList();
    Optional<Unknown> gap =
        (serving.isEmpty() ? responses : serving)
            .stream().flatMap(response -> response.unknown().stream()).findFirst();
    if (showFromChains(id)) {
      return ExitCode.OK;
    }
    String nothingAsked =
        apis.isEmpty()
            ? "no node or chain file is known here; select them"
            : "no node gave a usable response; select other nodes or the chains";
    String advice =
        responses.isEmpty() && bridge.findDescriptors().isEmpty()
            ? nothingAsked
            : gap.map(why ->
                    "it may exist, but " + why.detail() + "; select other nodes or the chains")
                .orElse("check the ID, or select the nodes or chains to query");
    return showMissing(
        id, gap, " was not found: " + advice + " with --node, --config, --chain or --dir");
  }

  /** Returns whether this is a transfer of a route that the chain file lists, but no node does. */
  private boolean isUnrecognizedTransfer(MessageId id, MessageLifecycle reported) {
    String sender = reported.field("sender").orElse("");
    try {
      return reported.field("transfer").isEmpty()
          && reported.payloadBytes() == TokenTransfer.HEAD_BYTES
          && ChainDescriptor.find(bridge.findDescriptors(), id.stream().source()).stream()
              .flatMap(file -> file.applications().routes().stream())
              .anyMatch(route -> route.toHex().equalsIgnoreCase(sender));
    } catch (IOException unusable) {
      return false; // The check for forgeries has warned of that file.
    }
  }

  /** An unusable chain file must not hide the nodes' report. */
  private List<ForgeryCheck.Doubt> warnOfForgeries(MessageId id) {
    try {
      var doubts = new ForgeryCheck(openChains(), bridge.findDescriptors()).about(id);
      doubts.forEach(doubt -> warn(doubt.text()));
      return doubts;
    } catch (IOException unusable) {
      warn("the chains were not checked for a forgery: " + unusable.getMessage());
      return List.of();
    }
  }

  private int showMissing(MessageId id, Optional<Unknown> gap, String line) {
    printLine("message " + id + line);
    json.print(
        new Report(
            id.toString(),
            false,
            new Missing(gap),
            GatewayOutcome.NONE.toJson(id),
            Settlement.NONE));
    return ExitCode.FAILED;
  }

  /** Returns the nodes' responses, and warns of each node that cannot be asked. */
  private List<Missing> whyMissing(MessageId id, Collection<NodeApi> apis) {
    List<Missing> responses = new ArrayList<>();
    for (NodeApi node : apis) {
      try {
        responses.add(new Missing(node.whyMissing(id.toString())));
      } catch (IOException failure) {
        warn("the node at " + node.url() + " " + failure.getMessage());
      }
    }
    return responses;
  }

  private static boolean isTransaction(String text) {
    return Families.all().stream().anyMatch(family -> family.isTransferReference(text.strip()));
  }

  private void show(
      MessageId id,
      List<String> lines,
      Record message,
      GatewayOutcome gateway,
      Settlement settlement) {
    settlement.addTo(id, gateway.addTo(id, lines)).forEach(this::printLine);
    json.print(
        gateway.withStatus(
            new Report(id.toString(), true, message, gateway.toJson(id), settlement)));
  }

  /** A line can quote a node or a chain. */
  private void printLine(String line) {
    json.printText(Printable.of(Printable.cut(line, LINE_CHARS_MAX)));
  }

  private void showFromNodes(MessageId id, MessageLifecycle lifecycle, Map<String, NodeApi> apis)
      throws IOException {
    GatewayOutcome gateway = gatewayOutcome(id, lifecycle, apis.values());
    show(id, lifecycle.lines(), lifecycle.summary(), gateway, settlement(id, lifecycle));
  }

  /**
   * Like {@link #showFromChains}, but only warns of an error, so that the nodes' report is shown.
   */
  private boolean tryChains(MessageId id) {
    try {
      return showFromChains(id);
    } catch (IOException unreadable) {
      warn(String.valueOf(unreadable.getMessage()));
      return false;
    }
  }

  /** Reads what the nodes do not report. Their report is shown even if a chain file is unusable. */
  private Settlement settlement(MessageId id, MessageLifecycle lifecycle) {
    Optional<String> outcome = lifecycle.field("outcome");
    if (outcome.filter(known -> !known.equals("failed")).isPresent()) {
      return Settlement.NONE;
    }
    try {
      return Settlement.read(openChains(), id, bridge.findDescriptors(), lifecycle);
    } catch (IOException unusable) {
      warn(String.valueOf(unusable.getMessage()));
      return Settlement.NONE;
    }
  }

  /**
   * Returns whether the message failed in the destination's ERC-7786 gateway; {@code NONE} for a
   * token transfer or a message that was not executed. Asks the bridge nodes first, and reads the
   * destination chain if none of them can tell, as when they run without chain files.
   */
  private GatewayOutcome gatewayOutcome(
      MessageId id, MessageLifecycle lifecycle, Collection<NodeApi> apis) throws IOException {
    if (!lifecycle.field("outcome").equals(Optional.of("executed"))
        || lifecycle.field("transfer").isPresent()) {
      return GatewayOutcome.NONE;
    }
    Optional<GatewayOutcome> reported = GatewayOutcome.ofNodes(id, apis);
    if (reported.isPresent()) {
      return reported.get();
    }
    return ChainDescriptor.find(bridge.findDescriptors(), id.stream().destination())
        .map(file ->
            GatewayOutcome.ofRecipient(
                openChains(),
                id,
                file,
                lifecycle.field("recipient").orElse(""),
                lifecycle.field("deliveryTransaction").orElse("")))
        .orElse(GatewayOutcome.NONE);
  }

  /**
   * Prints the message's status as read from both chains. Returns false if a chain file is missing
   * or the source has not sent the message.
   */
  private boolean showFromChains(MessageId id) throws IOException {
    List<ChainDescriptor> chains = bridge.findDescriptors();
    ChainDescriptor source = ChainDescriptor.find(chains, id.stream().source()).orElse(null);
    ChainDescriptor destination =
        ChainDescriptor.find(chains, id.stream().destination()).orElse(null);
    if (source == null || destination == null) {
      return false;
    }
    Family from = Families.of(source);
    Family to = Families.of(destination);
    Deployment sender = openChains().openUnchecked(source);
    Deployment receiver = openChains().openUnchecked(destination);
    MessageTrace trace = MessageTrace.read(id, sender, receiver).orElse(null);
    if (trace == null) {
      return false;
    }
    Optional<Arrival> executed =
        trace.arrival().found().filter(arrived -> arrived.outcome() == Outcome.EXECUTED);
    TransferTrace.Fields tokens =
        new TransferTrace(openChains(), id, trace, source, destination).read();
    GatewayOutcome gateway =
        executed
            .filter(_ -> tokens.transfer().isEmpty() && !tokens.fromBridge())
            .map(arrived ->
                GatewayOutcome.ofChain(openChains(), id, destination, arrived.mark().transaction()))
            .orElse(GatewayOutcome.NONE);
    Settlement settlement =
        to.traits()
            .deferredExecution()
            .filter(_ -> executed.isEmpty())
            .map(inbox ->
                Settlement.withClaim(openChains(), id, trace.pending(), Optional.of(source), inbox))
            .orElse(Settlement.NONE);
    TraceReport report =
        new TraceReport(id, trace, from.traits().notation(), to.traits().notation(), tokens);
    show(id, report.lines(), report.toJson(), gateway, settlement);
    return true;
  }
}
