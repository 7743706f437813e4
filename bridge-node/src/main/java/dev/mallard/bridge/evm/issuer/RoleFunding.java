package dev.mallard.bridge.evm.issuer;

import static dev.mallard.bridge.family.chain.ChainNames.chainLabel;

import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.family.model.Step;
import dev.mallard.bridge.family.model.route.RouteRoles;
import dev.mallard.config.input.Eip55;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Tops up the accounts of a route's guardian and verifier on one chain.
 *
 * @param target the balance in wei that each account is to have
 * @param recipients the description of each account
 */
record RoleFunding(BigInteger target, Map<BridgeAddress, String> recipients) {
  /** Leaves out the issuer, which pays, and contracts, whose callers pay the gas. */
  static RoleFunding of(
      KnownChains chains,
      RsmId chain,
      RouteRoles roles,
      BigInteger target,
      Consumer<String> warnings)
      throws IOException {
    Map<BridgeAddress, String> holders = new LinkedHashMap<>();
    roles.guardian().ifPresent(holder -> holders.put(holder, "guardian"));
    roles
        .verifier()
        .ifPresent(
            holder -> holders.merge(holder, "verifier", (one, other) -> one + " and " + other));
    holders.remove(roles.issuer());
    String unpaid = "--fund pays nothing on " + chainLabel(chain) + " to ";
    if (holders.isEmpty()) {
      warnings.accept(
          unpaid + "any account: the route has no guardian or verifier there besides its issuer");
    }
    Map<BridgeAddress, String> recipients = new LinkedHashMap<>();
    for (Map.Entry<BridgeAddress, String> holder : holders.entrySet()) {
      String name = "the " + holder.getValue() + " " + Eip55.checksummed(holder.getKey());
      if (chains.open(chain).chain().isContract(holder.getKey().toHex())) {
        warnings.accept(unpaid + name + ", which is a contract");
      } else {
        recipients.put(holder.getKey(), name);
      }
    }
    return new RoleFunding(target, recipients);
  }

  List<Step> steps(Wallet wallet) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (Map.Entry<BridgeAddress, String> recipient : recipients.entrySet()) {
      steps.add(wallet.topUp(recipient.getKey(), target, recipient.getValue() + " for gas"));
    }
    return steps;
  }
}
