package dev.mallard.operations.evm.report;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.nameOrId;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.operations.evm.gateway.GatewayLink;
import dev.mallard.operations.evm.gateway.GatewayMessages;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Report;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Verifies that the chains' ERC-7786 gateways are registered with each other, and lists the
 * messages whose fee is unpaid or whose execution failed. It is the use case of {@code mallard
 * gateway status}.
 *
 * @param app lists only the messages from or to this contract
 * @param account also shows this account's credit for {@code app}
 * @param blocks how many of the newest blocks are searched for messages
 * @param text receives each line as soon as it is known
 */
public record GatewayStatus(
    Optional<BridgeAddress> app,
    Optional<BridgeAddress> account,
    long blocks,
    Consumer<String> text) {
  record Document(boolean linked, List<Link> links, List<Gateway> gateways) {}

  record Link(List<RsmId> chains, GatewayLink.State state, String detail) {}

  record Gateway(
      RsmId chain,
      BridgeAddress address,
      boolean sealed,
      boolean outdated,
      List<String> warnings,
      Optional<BridgeAddress> admin,
      Optional<BigInteger> credit,
      List<Unpaid> unpaid,
      List<Failed> failed,
      boolean truncated) {}

  @JsonPropertyOrder("parties")
  record Unpaid(
      @JsonUnwrapped GatewayMessages.Parties parties,
      Hash32 sendId,
      RsmId destination,
      String transaction) {}

  @JsonPropertyOrder("parties")
  record Failed(
      @JsonUnwrapped GatewayMessages.Parties parties,
      String id,
      String reason,
      @JsonProperty("void") boolean isVoid) {}

  /**
   * Reads the gateways. The report fails unless the gateways of every pair of chains are registered
   * with each other.
   */
  public Report read(List<EvmDeployment> chains) throws IOException {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < chains.size(); i++) {
      for (EvmDeployment other : chains.subList(i + 1, chains.size())) {
        GatewayLink link = GatewayLink.check(chains.get(i), other);
        RsmId first = chains.get(i).file().id();
        RsmId second = other.file().id();
        String state = link.state().name().toLowerCase(Locale.ROOT);
        text.accept(
            ("Chains " + nameOrId(first) + " and " + nameOrId(second))
                + (": " + state + "; " + link.detail() + "."));
        links.add(new Link(List.of(first, second), link.state(), link.detail()));
      }
    }
    List<Gateway> gateways = new ArrayList<>();
    for (EvmDeployment side : chains) {
      Optional<GatewayContract> gateway = GatewayContract.find(side.chain());
      if (gateway.isPresent()) {
        gateways.add(readGateway(gateway.get(), side.chain(), warnings(gateway.get(), chains)));
      }
    }
    boolean isLinked = links.stream().allMatch(link -> link.state() == GatewayLink.State.LINKED);
    return Report.of(List.of(), new Document(isLinked, links, gateways), isLinked);
  }

  /**
   * Returns a warning for each destination on which this gateway's messages get too little gas, now
   * or after a scheduled fork. Only gateways from before release 0.6.0 have that problem.
   */
  private static List<String> warnings(GatewayContract gateway, List<EvmDeployment> chains)
      throws IOException {
    List<String> warnings = new ArrayList<>();
    for (EvmDeployment other : chains) {
      RsmId destination = other.file().id();
      if (gateway.isOutdated()
          && gateway.linked(destination).isPresent()
          && other.chain().chain().stateGasAhead().isRepriced()) {
        warnings.add(
            String.format(
                Locale.ROOT,
                "this gateway is from before Mallard 0.6.0, and allows too little for the current or"
                    + " scheduled storage costs of %s: add %,d to each message's minGasLimit, or run"
                    + " `mallard gateway deploy FILE --replace` for all linked chains",
                chainLabel(destination),
                GatewayContract.OUTDATED_SHORTFALL_GAS));
      }
    }
    return warnings;
  }

  private Gateway readGateway(GatewayContract gateway, DeployedChain chain, List<String> warnings)
      throws IOException {
    Optional<BridgeAddress> admin = gateway.admin();
    text.accept(
        chain.file().title()
            + ": gateway "
            + Eip55.checksummed(gateway.address())
            + admin
                .map(one -> "; " + Eip55.checksummed(one) + " can link further chains.")
                .orElse(", sealed."));
    warnings.forEach(warning -> text.accept("  Warning: " + warning + "."));
    Optional<BigInteger> credit =
        account.isEmpty() || app.isEmpty()
            ? Optional.empty()
            : Optional.of(gateway.credit(account.get(), app.get()));
    credit.ifPresent(wei -> text.accept("  credit: " + chain.currency().balance(wei)));
    GatewayMessages messages = new GatewayMessages(gateway);
    List<GatewayMessages.Unpaid> unpaid = messages.unpaid(blocks, app);
    List<GatewayMessages.Failed> failed = messages.failed(blocks, app);
    unpaid.forEach(message -> text.accept("  " + line(message)));
    failed.forEach(message -> text.accept("  " + line(message)));
    boolean isTruncated = Math.max(unpaid.size(), failed.size()) == GatewayMessages.LISTED_MAX;
    if (isTruncated) {
      text.accept(
          "  These are the newest "
              + GatewayMessages.LISTED_MAX
              + " of each kind; --app narrows the list.");
    } else if (unpaid.isEmpty() && failed.isEmpty()) {
      text.accept("  no unpaid or failed message in the last " + blocks + " blocks");
    }
    return new Gateway(
        gateway.chain(),
        gateway.address(),
        admin.isEmpty(),
        gateway.isOutdated(),
        warnings,
        admin,
        credit,
        unpaid.stream()
            .map(one ->
                new Unpaid(one.parties(), one.sendId(), one.destination(), one.transaction()))
            .toList(),
        failed.stream()
            .map(one -> new Failed(one.parties(), one.id().toString(), one.reason(), one.isVoid()))
            .toList(),
        isTruncated);
  }

  private static String line(GatewayMessages.Unpaid message) {
    return "unpaid, "
        + message.parties()
        + " on "
        + chainLabel(message.destination())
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
}
