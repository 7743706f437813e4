package dev.mallard.app.cli;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.client.MessageLife;
import dev.mallard.client.NodeApi;
import dev.mallard.config.Pasted;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.message.MessageTracker;
import dev.mallard.evm.message.MessageTracker.Arrival;
import dev.mallard.evm.message.MessageTracker.Mark;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard message}: where one message is. */
@Command(
    name = "message",
    description = {
      "Show a message's status, from a node or, in less detail, from both chains.",
      "Exits with 1 if no node knows the message."
    })
public final class MessageCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "ID", description = "SOURCE-DESTINATION-INDEX, as in 31337-31338-7.")
  private String text = "";

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();
  @Mixin private JsonOption json = new JsonOption();

  /**
   * @param environment of the process
   */
  public MessageCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws IOException {
    MessageId id = id(text, spec);
    PrintWriter out = json.text();
    Optional<JsonObject> found = askNodes(id, out);
    if (found.isEmpty()) {
      found = askChains(id, out);
    }
    boolean isKnown = found.isPresent();
    if (!isKnown) {
      out.println(
          "no node here knows message "
              + id
              + ": its number may be wrong, or say whom to ask with --config, --chain or --dir");
    }
    json.print(
        new JsonObject()
            .put("id", id.toString())
            .put("known", isKnown)
            .mergeIn(found.orElseGet(JsonObject::new)));
    return isKnown ? ExitCode.OK : ExitCode.FAILED;
  }

  /** The ID that a user typed. */
  static MessageId id(String text, CommandSpec spec) {
    Optional<MessageId> id;
    try {
      id = MessageId.parse(Pasted.trim(text));
    } catch (IllegalArgumentException notTwoChains) {
      id = Optional.empty();
    }
    return id.orElseThrow(() ->
        new ParameterException(
            spec.commandLine(),
            "'"
                + text
                + "' is no message id; write SOURCE-DESTINATION-INDEX, as in 31337-31338-7"));
  }

  private Optional<JsonObject> askNodes(MessageId id, PrintWriter out) throws IOException {
    try (HttpClient http = NodeApi.newHttpClient()) {
      Map<String, NodeApi> asked = nodes.nodes(bridge.folder(), environment, http);
      Optional<MessageLife> life = MessageLife.read(asked, id.toString());
      if (life.isEmpty()) {
        return Optional.empty();
      }
      JsonObject message = JsonOption.object(life.get().toJson());
      GatewayOutcome gateway = askGateway(id, message, asked.values());
      gateway.addTo(id, life.get().lines()).forEach(out::println);
      return Optional.of(gateway.addTo(id, message));
    }
  }

  /** A node without chain files serves no details: then the chain is asked. */
  private GatewayOutcome askGateway(MessageId id, JsonObject message, Collection<NodeApi> asked)
      throws IOException {
    if (!"executed".equals(message.getString("outcome")) || message.containsKey("transfer")) {
      return GatewayOutcome.NONE;
    }
    Optional<GatewayOutcome> told = GatewayOutcome.ofNodes(id, asked);
    if (told.isPresent()) {
      return told.get();
    }
    return ChainFile.find(bridge.found(), id.stream().destination())
        .map(file -> GatewayOutcome.ofRecipient(id, file, message.getString("recipient", "")))
        .orElse(GatewayOutcome.NONE);
  }

  private Optional<JsonObject> askChains(MessageId id, PrintWriter out) throws IOException {
    List<ChainFile> chains = bridge.found();
    Optional<ChainFile> source = ChainFile.find(chains, id.stream().source());
    Optional<ChainFile> destination = ChainFile.find(chains, id.stream().destination());
    if (source.isEmpty() || destination.isEmpty()) {
      return Optional.empty();
    }
    try (MessageTracker records = MessageTracker.open(source.get(), destination.get())) {
      Optional<Mark> departure = records.departure(id);
      if (departure.isEmpty()) {
        return Optional.empty();
      }
      Optional<Arrival> arrival = records.arrival(id);
      GatewayOutcome gateway =
          arrival
              .filter(arrived -> arrived.outcome() == Outcome.EXECUTED)
              .map(arrived -> GatewayOutcome.ofChain(id, destination.get(), arrived.mark().block()))
              .orElse(GatewayOutcome.NONE);
      gateway.addTo(id, lines(id, departure.get(), arrival)).forEach(out::println);
      return Optional.of(gateway.addTo(id, describe(departure.get(), arrival)));
    }
  }

  private static List<String> lines(MessageId id, Mark departure, Optional<Arrival> arrival) {
    List<String> lines = new ArrayList<>();
    lines.add("message " + id + ": " + arrival.map(MessageCommand::word).orElse("on its way"));
    lines.add(line("sent", id.stream().source(), departure));
    arrival.ifPresent(arrived -> {
      lines.add(line(word(arrived), id.stream().destination(), arrived.mark()));
      if (!arrived.reason().isEmpty()) {
        lines.add("  reason: " + arrived.reason());
      }
    });
    return lines;
  }

  private static JsonObject describe(Mark departure, Optional<Arrival> arrival) {
    JsonArray stages = new JsonArray().add(stage("sent", departure));
    JsonObject message =
        new JsonObject()
            .put("state", arrival.map(MessageCommand::word).orElse("sent"))
            .put("stages", stages)
            .put("sourceTransaction", departure.transaction());
    arrival.ifPresent(arrived -> {
      stages.add(stage("executed", arrived.mark()));
      message
          .put("outcome", word(arrived))
          .put("deliveryTransaction", arrived.mark().transaction());
      if (!arrived.reason().isEmpty()) {
        message.put("reason", arrived.reason());
      }
    });
    return message;
  }

  private static JsonObject stage(String name, Mark mark) {
    return new JsonObject()
        .put("stage", name)
        .put("at", mark.at().toString())
        .put("block", mark.block());
  }

  private static String word(Arrival arrival) {
    Outcome outcome = arrival.outcome();
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  private static String line(String what, RsmId chain, Mark mark) {
    return String.format(
        Locale.ROOT,
        "  %-8s  %s  chain %s, block %d%n            transaction %s",
        what,
        mark.at(),
        chain,
        mark.block(),
        mark.transaction());
  }
}
