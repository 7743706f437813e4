package dev.mallard.cli.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.Printable;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.Optional;
import java.util.OptionalInt;
import tools.jackson.databind.JsonNode;

/** Describes a token transfer, given as the REST API's {@code transfer} object, in one line. */
public final class TransferText {
  private TransferText() {}

  /** Returns the amount, token and accounts. The metadata is that of the token's origin chain. */
  public static String of(JsonNode transfer, TokenMetadata metadata) {
    String units = transfer.path("amount").asString("");
    String token = identity(transfer.path("token"));
    String owner = account(transfer, "refundTo");
    String sender = account(transfer, "sender");
    return (units.matches("[0-9]{1,78}")
            ? metadata.format(new BigInteger(units), token)
            : "an unknown amount (" + token + ")")
        + (", from " + sender + " to " + account(transfer, "recipient"))
        + (transfer.has("display") && !owner.equals(sender) ? "; a refund goes to " + owner : "");
  }

  /** Finds a transfer's token in a node's response to {@code /v1/deployment}. */
  static Optional<TokenMetadata> find(JsonNode transfer, JsonNode deployment) {
    long chain = transfer.at("/token/homeChain").asLong(0);
    if (transfer.has("route")) {
      return findRouted(chain, transfer.path("route").asString(""), deployment);
    }
    String address = transfer.at("/token/homeToken").asString("");
    for (JsonNode token : deployment.path("tokens")) {
      String symbol = token.path("symbol").asString("");
      int decimals = token.path("decimals").asInt(-1);
      // A node lists a token that it could not read with no symbol and zero decimals.
      boolean isKnown =
          decimals >= (symbol.isEmpty() ? 1 : 0) && decimals <= TokenMetadata.DECIMALS_MAX;
      if (isKnown
          && token.at("/home/chain").asLong(-1) == chain
          && token.at("/home/address").asString("").equalsIgnoreCase(address)) {
        return Optional.of(new TokenMetadata("", symbol, OptionalInt.of(decimals)));
      }
    }
    return Optional.empty();
  }

  private static Optional<TokenMetadata> findRouted(long chain, String route, JsonNode deployment) {
    for (JsonNode listed : deployment.path("routes")) {
      for (JsonNode end : listed.path("at")) {
        int decimals = end.path("decimals").asInt(-1);
        if (decimals >= 0
            && decimals <= TokenMetadata.DECIMALS_MAX
            && end.path("chain").asLong(-1) == chain
            && end.path("address").asString("").equalsIgnoreCase(route)) {
          return Optional.of(
              new TokenMetadata("", listed.path("symbol").asString(""), OptionalInt.of(decimals)));
        }
      }
    }
    return Optional.empty();
  }

  private static String identity(JsonNode token) {
    String address = token.path("homeToken").asString("");
    String name =
        token.has("asset") ? "asset " + token.path("asset").asString("") : "token " + address;
    return (address.equals(BridgeAddress.ZERO.toHex()) ? "the native token" : Printable.of(name))
        + " of "
        + chainLabel(token.path("homeChain").asLong(0));
  }

  private static String account(JsonNode transfer, String role) {
    String address = transfer.path(role).asString("");
    String plain =
        transfer.has("ticket") && transfer.path("ticket").equals(transfer.path(role))
            ? "ticket " + address
            : address;
    return Printable.of(transfer.path("display").path(role).asString(plain));
  }
}
