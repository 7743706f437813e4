package dev.mallard.app.cli.holder;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.NodeOptions;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.client.MessageLifecycle;
import dev.mallard.client.NodeApi;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.message.MessageTracker;
import dev.mallard.evm.message.MessageTracker.Arrival;
import dev.mallard.evm.message.MessageTracker.ChainLocation;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mallard message}: shows the status of one message. */
@Command(
    name = "message",
    description = {
      "Show a message's status, from a node or, in less detail, from both chains.",
      "Exits with 1 if no node knows the message."
    })
public final class MessageCommand extends BaseCommand {

  @Parameters(paramLabel = "ID", description = "SOURCE-DESTINATION-INDEX, as in 31337-31338-7.")
  private String text = "";

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();
  @Mixin private JsonOption json = new JsonOption();

  /**
   * The {@code --json} report.
   *
   * @param message the status reported by the nodes or read from the chains; null if the message is
   *     unknown
   */
  record Report(
      String id,
      boolean known,
      @JsonUnwrapped @Nullable Record message,
      @JsonUnwrapped GatewayOutcome.Fields gateway) {}

  record OnChains(
      String state,
      List<Stage> stages,
      String sourceTransaction,
      Optional<String> outcome,
      Optional<String> deliveryTransaction,
      Optional<String> reason) {}

  record Stage(String stage, Instant at, long block) {}

  @Override
  public Integer call() throws IOException {
    MessageId id = messageId(text);
    if (showFromNodes(id) || showFromChains(id)) {
      return ExitCode.OK;
    }
    json.printText(
        "message "
            + id
            + " was not found: check the ID, or select the nodes or chains to query with --config,"
            + " --chain or --dir");
    json.print(new Report(id.toString(), false, null, GatewayOutcome.NONE.toJson(id)));
    return ExitCode.FAILED;
  }

  private void show(MessageId id, List<String> lines, Record message, GatewayOutcome gateway) {
    gateway.addTo(id, lines).forEach(json::printText);
    json.print(new Report(id.toString(), true, message, gateway.toJson(id)));
  }

  /** Prints the message's status if a node knows the message, and returns whether one did. */
  private boolean showFromNodes(MessageId id) throws IOException {
    try (HttpClient http = NodeApi.newHttpClient()) {
      Map<String, NodeApi> apis = nodes.nodes(bridge.folder(), http);
      Optional<MessageLifecycle> lifecycle = MessageLifecycle.read(apis, id.toString());
      if (lifecycle.isPresent()) {
        GatewayOutcome gateway = gatewayOutcome(id, lifecycle.get(), apis.values());
        show(id, lifecycle.get().lines(), lifecycle.get().summary(), gateway);
      }
      return lifecycle.isPresent();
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
    return ChainFile.find(bridge.findChains(), id.stream().destination())
        .map(file -> GatewayOutcome.ofRecipient(id, file, lifecycle.field("recipient").orElse("")))
        .orElse(GatewayOutcome.NONE);
  }

  /**
   * Prints the message's status as read from both chains. Returns false if a chain file is missing
   * or the source has not sent the message.
   */
  private boolean showFromChains(MessageId id) throws IOException {
    List<ChainFile> chains = bridge.findChains();
    Optional<ChainFile> source = ChainFile.find(chains, id.stream().source());
    Optional<ChainFile> destination = ChainFile.find(chains, id.stream().destination());
    if (source.isEmpty() || destination.isEmpty()) {
      return false;
    }
    try (MessageTracker tracker = MessageTracker.open(source.get(), destination.get())) {
      Optional<ChainLocation> departure = tracker.departure(id);
      if (departure.isEmpty()) {
        return false;
      }
      Optional<Arrival> arrival = tracker.arrival(id);
      GatewayOutcome gateway =
          arrival
              .filter(arrived -> arrived.outcome() == Outcome.EXECUTED)
              .map(arrived -> GatewayOutcome.ofChain(id, destination.get(), arrived.mark().block()))
              .orElse(GatewayOutcome.NONE);
      show(id, lines(id, departure.get(), arrival), describe(departure.get(), arrival), gateway);
      return true;
    }
  }

  private static List<String> lines(
      MessageId id, ChainLocation departure, Optional<Arrival> arrival) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "message " + id + ": " + arrival.map(MessageCommand::outcomeName).orElse("in flight"));
    lines.add(line("sent", id.stream().source(), departure));
    arrival.ifPresent(arrived -> {
      lines.add(line(outcomeName(arrived), id.stream().destination(), arrived.mark()));
      if (!arrived.reason().isEmpty()) {
        lines.add("  reason: " + arrived.reason());
      }
    });
    return lines;
  }

  private static OnChains describe(ChainLocation departure, Optional<Arrival> arrival) {
    List<Stage> stages = new ArrayList<>();
    stages.add(new Stage("sent", departure.at(), departure.block()));
    Optional<ChainLocation> delivery = arrival.map(Arrival::mark);
    delivery.ifPresent(mark -> stages.add(new Stage("executed", mark.at(), mark.block())));
    Optional<String> outcome = arrival.map(MessageCommand::outcomeName);
    return new OnChains(
        outcome.orElse("sent"),
        stages,
        departure.transaction(),
        outcome,
        delivery.map(ChainLocation::transaction),
        arrival.map(Arrival::reason).filter(reason -> !reason.isEmpty()));
  }

  private static String outcomeName(Arrival arrival) {
    Outcome outcome = arrival.outcome();
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  private static String line(String stage, RsmId chain, ChainLocation mark) {
    return String.format(
        Locale.ROOT,
        "  %-8s  %s  chain %s, block %d%n            transaction %s",
        stage,
        mark.at(),
        chain,
        mark.block(),
        mark.transaction());
  }
}
