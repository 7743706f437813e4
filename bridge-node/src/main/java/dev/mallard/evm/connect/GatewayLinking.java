package dev.mallard.evm.connect;

import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.gateway.GatewayContract;
import dev.mallard.evm.gateway.GatewayLink;
import dev.mallard.family.connect.Dialog;
import dev.mallard.family.connect.Gateways;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Links two chains' ERC-7786 gateways by registering each in the other. It sends transactions only
 * to the gateways that the signing account administers.
 */
public record GatewayLinking(WritableChain one, WritableChain other, Dialog dialog)
    implements Gateways {
  /**
   * Registers the two chains' ERC-7786 gateways with each other, as part of {@code mallard
   * connect}. A missing or invalid gateway is reported, but does not fail that command.
   *
   * @return false if the user declined to send the transactions
   */
  @Override
  public boolean afterConnect() throws IOException {
    Dialog.Result end = link();
    if (end.isDone()) {
      printState(check());
    }
    return end != Dialog.Result.REFUSED;
  }

  /**
   * Prints what {@link #afterConnect} would do, for a dry run that ends before the chains are
   * connected.
   */
  @Override
  public void preview() throws IOException {
    GatewayLink link = check();
    if (!link.lacksOnlyLinks()) {
      printState(link);
      return;
    }
    List<String> lines = new ArrayList<>();
    for (WritableChain end : List.of(one, other)) {
      for (String step : link.stepsAfterConnection(end)) {
        lines.add("  - on chain " + end.id() + ", " + step);
      }
    }
    if (!lines.isEmpty()) {
      dialog.println("Later, once the chains are connected:");
      lines.forEach(dialog::println);
    }
  }

  @Override
  public Dialog.Result link() throws IOException {
    return dialog.execute(check().planLinks(List.of(one, other)));
  }

  @Override
  public boolean awaitsOtherAdministrator() throws IOException {
    Optional<GatewayContract> gateway = GatewayContract.find(other);
    Optional<GatewayContract> own = GatewayContract.find(one);
    // This account has linked its own gateway, so a missing link is the other gateway's.
    return own.isPresent()
        && own.get().isAdministeredBy(one.wallet())
        && gateway.isPresent()
        && gateway
            .get()
            .admin()
            .equals(Optional.of(ContractViews.callAddressView(other.outbox().admin())))
        && check().lacksOnlyLinks();
  }

  public GatewayLink check() throws IOException {
    return GatewayLink.check(one, other);
  }

  public void printState(GatewayLink link) {
    dialog.println(
        switch (link.state()) {
          case LINKED -> "The ERC-7786 gateways are linked and verified.";
          case INCOMPLETE -> "For ERC-7786 applications: " + link.detail() + ".";
          case BROKEN -> "Warning: no application may use the gateways: " + link.detail() + ".";
        });
  }
}
