package dev.mallard.cli.holder;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Printable;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.cli.client.MessageLifecycle;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.node.status.Unknown;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.operations.flow.message.MessageTrace;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.text.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds a message's status, for {@code mallard message}. It asks the nodes first, and reads both
 * chains if no node knows the message.
 *
 * @param apis the nodes, by name
 * @param files reads the chain files, whose errors must not hide a node's report
 */
record MessageLookup(
    MessageId id,
    Map<String, NodeApi> apis,
    Chains chains,
    ReadLimit.Read<List<ChainDescriptor>> files,
    Consumer<String> warnings) {
  /** The longest line that is printed, so that a node's response cannot flood the terminal. */
  private static final int LINE_CHARS_MAX = 10_000;

  /**
   * The {@code --json} report.
   *
   * @param message the status reported by the nodes or read from the chains; for a message that was
   *     not found, the reason why it may exist
   */
  record Document(
      String id,
      boolean known,
      @JsonUnwrapped Record message,
      @JsonUnwrapped GatewayOutcome.Fields gateway,
      @JsonUnwrapped Settlement settlement) {}

  record Missing(Optional<Unknown> unknown) {
    /** Returns whether the node that lacks the message serves its stream at all. */
    private boolean isServed() {
      return unknown.filter(gap -> gap.reason().equals(Unknown.NOT_SERVED.reason())).isEmpty();
    }
  }

  /**
   * Looks the message up. The report fails if it is not found.
   *
   * @param hidesForgery whether the message counts as not found if the destination may have
   *     executed a forged entry in its place
   */
  Report read(boolean hidesForgery) throws IOException {
    Optional<Unknown> own =
        warnOfForgeries().stream()
            .filter(doubt -> doubt.hidesOutcomeOf(id))
            .map(doubt -> new Unknown(Unknown.DIVERGED_REASON, doubt.text()))
            .findFirst();

    Optional<MessageLifecycle> reported =
        own.isPresent() && hidesForgery
            ? Optional.empty()
            : MessageLifecycle.read(apis, id.toString());
    Optional<Unknown> diverged = own.or(() -> reported.flatMap(MessageLifecycle::divergence));
    if (own.isEmpty()) {
      diverged.ifPresent(why -> warnings.accept("a node reports that " + why.detail()));
    }
    if (diverged.isPresent() && hidesForgery) {
      return missing(
          diverged,
          ": unknown, because its stream may have diverged. To see what may be a forged copy, add --accept "
              + QuoteCode.STREAM_DIVERGED.id());
    }
    if (reported.isPresent()) {
      if (isUnrecognizedTransfer(reported.get())) {
        reported.get().markAsUnlistedRoute();
      }
      Optional<Report> traced = reported.get().isUnknownToNodes() ? tryChains() : Optional.empty();
      return traced.isPresent() ? traced.get() : fromNodes(reported.get());
    }
    List<Missing> responses = whyMissing();
    // Prefer the reasons of nodes that serve the message's stream, if there are any.
    List<Missing> serving = responses.stream().filter(Missing::isServed).toList();
    Optional<Unknown> gap =
        (serving.isEmpty() ? responses : serving)
            .stream().flatMap(response -> response.unknown().stream()).findFirst();
    Optional<Report> traced = fromChains();
    if (traced.isPresent()) {
      return traced.get();
    }
    String nothingAsked =
        apis.isEmpty()
            ? "no node or chain file is known here; select them"
            : "no node gave a usable response; select other nodes or the chains";
    String advice =
        responses.isEmpty() && files.run().isEmpty()
            ? nothingAsked
            : gap.map(why ->
                    "it may exist, but " + why.detail() + "; select other nodes or the chains")
                .orElse("check the ID, or select the nodes or chains to query");
    return missing(gap, " was not found: " + advice + " with --node, --config, --chain or --dir");
  }

  private Report missing(Optional<Unknown> gap, String line) {
    return Report.of(
        List.of(printable("message " + id + line)),
        new Document(
            id.toString(),
            false,
            new Missing(gap),
            GatewayOutcome.NONE.toJson(id),
            Settlement.NONE),
        /* isOk= */ false);
  }

  private Report found(
      List<String> lines, Record message, GatewayOutcome gateway, Settlement settlement) {
    return Report.of(
        settlement.addTo(id, gateway.addTo(id, lines)).stream()
            .map(MessageLookup::printable)
            .toList(),
        gateway.withStatus(
            new Document(id.toString(), true, message, gateway.toJson(id), settlement)));
  }

  /**
   * Shortens a line and replaces its control characters, because it can quote a node or a chain.
   */
  private static String printable(String line) {
    return Printable.of(Printable.cut(line, LINE_CHARS_MAX));
  }

  private Report fromNodes(MessageLifecycle lifecycle) throws IOException {
    GatewayOutcome gateway = gatewayOutcome(lifecycle);
    return found(lifecycle.lines(), lifecycle.summary(), gateway, settlement(lifecycle));
  }

  /**
   * Reads the message's status from both chains. After an error it only warns and returns empty, so
   * that the nodes' report is still shown.
   */
  private Optional<Report> tryChains() {
    try {
      return fromChains();
    } catch (IOException unreadable) {
      warnings.accept(String.valueOf(unreadable.getMessage()));
      return Optional.empty();
    }
  }

  /**
   * Returns whether the message is a transfer of a token route that the chain file lists, but that
   * no node knows.
   */
  private boolean isUnrecognizedTransfer(MessageLifecycle reported) {
    String sender = reported.field("sender").orElse("");
    try {
      return reported.field("transfer").isEmpty()
          && reported.payloadBytes() == TokenTransfer.HEAD_BYTES
          && ChainDescriptor.find(files.run(), id.stream().source()).stream()
              .flatMap(file -> file.applications().routes().stream())
              .anyMatch(route -> route.toHex().equalsIgnoreCase(sender));
    } catch (IOException unusable) {
      return false; // The check for forgeries has warned of that file.
    }
  }

  /**
   * Checks the chains for a forgery that concerns the message, and warns of each sign of one. An
   * unusable chain file is only a warning, so that the nodes' report is still shown.
   */
  private List<ForgeryCheck.Doubt> warnOfForgeries() {
    try {
      var doubts = new ForgeryCheck(chains, files.run()).about(id);
      doubts.forEach(doubt -> warnings.accept(doubt.text()));
      return doubts;
    } catch (IOException unusable) {
      warnings.accept("the chains were not checked for a forgery: " + unusable.getMessage());
      return List.of();
    }
  }

  /** Asks each node why it lacks the message, and warns of each node that cannot be asked. */
  private List<Missing> whyMissing() {
    List<Missing> responses = new ArrayList<>();
    for (NodeApi node : apis.values()) {
      try {
        responses.add(new Missing(node.whyMissing(id.toString())));
      } catch (IOException failure) {
        warnings.accept("the node at " + node.url() + " " + failure.getMessage());
      }
    }
    return responses;
  }

  /**
   * Reads from the chains whether the message is accepted but not yet executed, or needs {@code
   * mallard claim}, which the nodes do not report. An unusable chain file is only a warning, so
   * that their report is still shown.
   */
  private Settlement settlement(MessageLifecycle lifecycle) {
    Optional<String> outcome = lifecycle.field("outcome");
    if (outcome.filter(known -> !known.equals("failed")).isPresent()) {
      return Settlement.NONE;
    }
    try {
      return Settlement.read(chains, id, files.run(), lifecycle);
    } catch (IOException unusable) {
      warnings.accept(String.valueOf(unusable.getMessage()));
      return Settlement.NONE;
    }
  }

  /**
   * Returns whether the message failed in the destination's ERC-7786 gateway; {@code NONE} for a
   * token transfer or a message that was not executed. Asks the bridge nodes first, and reads the
   * destination chain if none of them can tell, as when they run without chain files.
   */
  private GatewayOutcome gatewayOutcome(MessageLifecycle lifecycle) throws IOException {
    if (!lifecycle.field("outcome").equals(Optional.of("executed"))
        || lifecycle.field("transfer").isPresent()) {
      return GatewayOutcome.NONE;
    }
    Optional<GatewayOutcome> reported = GatewayOutcome.ofNodes(id, apis.values());
    if (reported.isPresent()) {
      return reported.get();
    }
    return ChainDescriptor.find(files.run(), id.stream().destination())
        .map(file ->
            GatewayOutcome.ofRecipient(
                chains,
                id,
                file,
                lifecycle.field("recipient").orElse(""),
                lifecycle.field("deliveryTransaction").orElse("")))
        .orElse(GatewayOutcome.NONE);
  }

  /**
   * Reads the message's status from both chains. Returns empty if a chain file is missing or the
   * source has not sent the message.
   */
  private Optional<Report> fromChains() throws IOException {
    List<ChainDescriptor> known = files.run();
    ChainDescriptor source = ChainDescriptor.find(known, id.stream().source()).orElse(null);
    ChainDescriptor destination =
        ChainDescriptor.find(known, id.stream().destination()).orElse(null);
    if (source == null || destination == null) {
      return Optional.empty();
    }
    Family from = Families.of(source);
    Family to = Families.of(destination);
    Deployment sender = chains.openUnchecked(source);
    Deployment receiver = chains.openUnchecked(destination);
    MessageTrace trace = MessageTrace.read(id, sender, receiver).orElse(null);
    if (trace == null) {
      return Optional.empty();
    }
    Optional<Arrival> executed =
        trace.arrival().found().filter(arrived -> arrived.outcome() == Outcome.EXECUTED);
    TransferTrace.Fields tokens = new TransferTrace(chains, id, trace, source, destination).read();
    GatewayOutcome gateway =
        executed
            .filter(_ -> tokens.transfer().isEmpty() && !tokens.fromBridge())
            .map(arrived ->
                GatewayOutcome.ofChain(chains, id, destination, arrived.mark().transaction()))
            .orElse(GatewayOutcome.NONE);
    Settlement settlement =
        to.traits()
            .deferredExecution()
            .filter(_ -> executed.isEmpty())
            .map(inbox ->
                Settlement.withClaim(chains, id, trace.pending(), Optional.of(source), inbox))
            .orElse(Settlement.NONE);
    TraceReport report =
        new TraceReport(id, trace, from.traits().notation(), to.traits().notation(), tokens);
    return Optional.of(found(report.lines(), report.toJson(), gateway, settlement));
  }
}
