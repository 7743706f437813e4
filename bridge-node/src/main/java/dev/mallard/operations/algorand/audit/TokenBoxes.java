package dev.mallard.operations.algorand.audit;

import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.operations.family.model.audit.TokenEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * The boxes that an audit of tokens needs, all after one round.
 *
 * @param tokens the registered tokens, by the bytes of their {@link Origin}
 * @param routes by origin and the other chain
 * @param payouts the waiting payouts of all chains, by their keys
 * @param transfers the sent transfers to all chains, without those whose refund waits
 * @param kept the hashes of the entries that the Outbox keeps in boxes, of all chains
 */
record TokenBoxes(
    Map<Bytes, TokenBox> tokens,
    Map<Bytes, RouteBox> routes,
    Map<Bytes, TransferBox> payouts,
    List<TransferBox> transfers,
    List<Hash32> kept) {
  static TokenBoxes read(RoundBoxes boxes, long bridge) throws IOException {
    return new TokenBoxes(
        byKey(boxes, bridge, 'a', TokenBox::decode),
        byKey(boxes, bridge, 'r', RouteBox::decode),
        byKey(boxes, bridge, 'd', TransferBox::decode),
        boxes.all(bridge, 't', Bytes.EMPTY, (_, box) -> TransferBox.decode(box)),
        boxes.all(
            boxes.chain().apps().outbox().id(),
            'k',
            Bytes.EMPTY,
            (hash, _) -> Hash32.of(hash.toArray())));
  }

  Optional<TokenBox> token(Origin origin) {
    return Optional.ofNullable(tokens.get(origin.bytes()));
  }

  Optional<RouteBox> route(Origin origin, RsmId chain) {
    return Optional.ofNullable(
        routes.get(Bytes.concatenate(origin.bytes(), Bytes.ofUnsignedLong(chain.value()))));
  }

  /** Returns the origin addresses of one chain's tokens that have a route to a remote chain. */
  List<BridgeAddress> registered(RsmId origin, RsmId remote) {
    return tokens.keySet().stream()
        .filter(key -> key.getLong(0) == origin.value())
        .map(key -> BridgeAddress.of(key.toArray(), Long.BYTES))
        .filter(token -> route(new Origin(origin, token), remote).isPresent())
        .toList();
  }

  /** Returns a token's escrow for all chains. */
  BigInteger totalEscrow(Origin origin) {
    Bytes prefix = origin.bytes();
    return routes.entrySet().stream()
        .filter(route -> route.getKey().commonPrefixLength(prefix) == prefix.size())
        .map(route -> route.getValue().available())
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** Returns a record's amount in the unit of its token's origin chain. */
  TokenEntry.Amount amountOf(TransferBox transfer) throws IOException {
    for (Map.Entry<Bytes, TokenBox> token : tokens.entrySet()) {
      if (token.getValue().asset() == transfer.asset()) {
        return new TokenEntry.Amount(
            token.getKey().getLong(0),
            BridgeAddress.of(token.getKey().toArray(), Long.BYTES),
            transfer.amount().multiply(token.getValue().scale()));
      }
    }
    throw new IOException(
        "algod returned a transfer of the unregistered asset " + transfer.asset());
  }

  private static <T> Map<Bytes, T> byKey(
      RoundBoxes boxes, long bridge, char kind, Function<Bytes, T> decode) throws IOException {
    Map<Bytes, T> map = new LinkedHashMap<>();
    boxes
        .all(bridge, kind, Bytes.EMPTY, (key, box) -> Map.entry(key, decode.apply(box)))
        .forEach(box -> map.put(box.getKey(), box.getValue()));
    return map;
  }
}
