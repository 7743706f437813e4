package dev.mallard.app.cli;

import dev.mallard.config.Eip55;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.gateway.GatewayContract;
import dev.mallard.evm.gateway.GatewayLink;
import dev.mallard.evm.gateway.GatewayMessages;
import dev.mallard.stake.BridgeAddress;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code mallard gateway status}. */
@Command(
    name = "status",
    description = {
      "Verify the gateways and their links, and list unpaid and failed messages. Needs no key.",
      "Exits with 0 only if each two of the chains are linked."
    })
final class GatewayStatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--app",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "Only the messages from or to this contract.")
  private @Nullable BridgeAddress app;

  @Option(
      names = "--account",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "Also show this account's credit for --app.")
  private @Nullable BridgeAddress account;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description = "List the messages of so many recent blocks (default: ${DEFAULT-VALUE}).")
  private long blocks = 100_000;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    Arguments arguments = new Arguments(spec);
    arguments.require(blocks > 0, "--blocks " + blocks + " is not above 0");
    arguments.require(
        account == null || app != null,
        "--account needs --app: each application has its own credit");
    List<DeployedChain> chains = new ArrayList<>();
    try {
      for (ChainFile file : bridge.chains()) {
        chains.add(new DeployedChain(file, ChainClient.connect(file)));
      }
      return report(chains, json.text());
    } finally {
      chains.forEach(chain -> chain.chain().close());
    }
  }

  private int report(List<DeployedChain> chains, PrintWriter out) throws IOException {
    JsonArray links = new JsonArray();
    boolean isLinked = true;
    for (int i = 0; i < chains.size(); i++) {
      for (DeployedChain other : chains.subList(i + 1, chains.size())) {
        GatewayLink link = GatewayLink.check(chains.get(i), other);
        long first = chains.get(i).file().id().value();
        long second = other.file().id().value();
        String state = link.state().name().toLowerCase(Locale.ROOT);
        out.println(
            "Chains " + first + " and " + second + ": " + state + "; " + link.detail() + ".");
        links.add(
            JsonObject.of(
                "chains", JsonArray.of(first, second), "state", state, "detail", link.detail()));
        isLinked &= link.state() == GatewayLink.State.LINKED;
      }
    }
    JsonArray gateways = new JsonArray();
    for (DeployedChain chain : chains) {
      Optional<GatewayContract> gateway = GatewayContract.find(chain);
      if (gateway.isPresent()) {
        gateways.add(report(gateway.get(), out));
      }
    }
    json.print(JsonObject.of("linked", isLinked, "links", links, "gateways", gateways));
    return isLinked ? ExitCode.OK : ExitCode.FAILED;
  }

  private JsonObject report(GatewayContract gateway, PrintWriter out) throws IOException {
    Optional<BridgeAddress> admin = gateway.admin();
    out.println(
        "Chain "
            + gateway.chain()
            + ": gateway "
            + Eip55.checksummed(gateway.address())
            + admin
                .map(one -> "; " + Eip55.checksummed(one) + " can link further chains.")
                .orElse(", sealed."));
    JsonObject report =
        JsonObject.of(
            "chain",
            gateway.chain().value(),
            "address",
            gateway.address().toHex(),
            "sealed",
            admin.isEmpty());
    admin.ifPresent(one -> report.put("admin", one.toHex()));
    if (account != null && app != null) {
      BigInteger credit = gateway.credit(account, app);
      out.println("  credit: " + TransactionOptions.coins(credit) + " native tokens");
      report.put("credit", credit.toString());
    }
    GatewayMessages messages = new GatewayMessages(gateway);
    List<GatewayMessages.Unpaid> unpaid = messages.unpaid(blocks, Optional.ofNullable(app));
    List<GatewayMessages.Failed> failed = messages.failed(blocks, Optional.ofNullable(app));
    unpaid.forEach(message -> out.println("  " + line(message)));
    failed.forEach(message -> out.println("  " + line(message)));
    boolean isCut = Math.max(unpaid.size(), failed.size()) == GatewayMessages.LISTED_MAX;
    if (isCut) {
      out.println(
          "  These are the newest "
              + GatewayMessages.LISTED_MAX
              + " of a kind; --app narrows the list.");
    } else if (unpaid.isEmpty() && failed.isEmpty()) {
      out.println("  no unpaid or failed message in the last " + blocks + " blocks");
    }
    return report
        .put("unpaid", JsonOption.array(unpaid, GatewayStatusCommand::json))
        .put("failed", JsonOption.array(failed, GatewayStatusCommand::json))
        .put("truncated", isCut);
  }

  private static String line(GatewayMessages.Unpaid message) {
    return "unpaid, "
        + message.parties()
        + " on chain "
        + message.destination()
        + ": mallard gateway pay "
        + message.sendId().toHex();
  }

  private static String line(GatewayMessages.Failed message) {
    return message.isVoid()
        ? "void after a rewind, " + message.parties() + ": " + message.id()
        : "failed, "
            + message.parties()
            + " ("
            + message.reason()
            + "): mallard gateway retry "
            + message.id();
  }

  private static JsonObject json(GatewayMessages.Unpaid message) {
    return json(message.parties())
        .put("sendId", message.sendId().toHex())
        .put("destination", message.destination().value())
        .put("transaction", message.transaction());
  }

  private static JsonObject json(GatewayMessages.Failed message) {
    return json(message.parties())
        .put("id", message.id().toString())
        .put("reason", message.reason())
        .put("void", message.isVoid());
  }

  private static JsonObject json(GatewayMessages.Parties parties) {
    return JsonObject.of(
        "sender", parties.sender().toHex(), "recipient", parties.recipient().toHex());
  }
}
