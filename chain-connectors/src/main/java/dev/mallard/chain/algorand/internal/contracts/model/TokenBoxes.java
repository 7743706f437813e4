package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The boxes that an audit of tokens needs, all after one round.
 *
 * @param tokens the registered tokens, by the bytes of their {@link Origin}
 * @param routes the balances and rate limits, by the token's origin and the other chain
 * @param payouts the waiting payouts of all chains, by their keys
 * @param transfers the sent transfers to all chains, without those whose refund waits
 * @param kept the hashes of the incoming entries, of all chains, that wait in boxes for a retry or
 *     a refund claim
 */
public record TokenBoxes(
    Map<Bytes, TokenBox> tokens,
    Map<Bytes, RouteBox> routes,
    Map<Bytes, TransferBox> payouts,
    List<TransferBox> transfers,
    List<Hash32> kept) {

  /** A registered token. Its origin chain's id is not validated. */
  public record Registered(long chain, BridgeAddress token, TokenBox box) {}

  /** Returns the token that an asset stands for, or empty if it is not registered. */
  public Optional<Registered> tokenOf(long asset) {
    return tokens.entrySet().stream()
        .filter(token -> token.getValue().asset() == asset)
        .findFirst()
        .map(token ->
            new Registered(
                token.getKey().getLong(0),
                BridgeAddress.of(token.getKey().toArray(), Long.BYTES),
                token.getValue()));
  }

  public Optional<TokenBox> token(Origin origin) {
    return Optional.ofNullable(tokens.get(origin.bytes()));
  }

  public Optional<RouteBox> route(Origin origin, RsmId chain) {
    return Optional.ofNullable(
        routes.get(Bytes.concatenate(origin.bytes(), Bytes.ofUnsignedLong(chain.value()))));
  }

  /**
   * Returns the addresses of the tokens from the chain {@code origin} that are registered for
   * transfers with the chain {@code remote}.
   */
  public List<BridgeAddress> registered(RsmId origin, RsmId remote) {
    return tokens.keySet().stream()
        .filter(key -> key.getLong(0) == origin.value())
        .map(key -> BridgeAddress.of(key.toArray(), Long.BYTES))
        .filter(token -> route(new Origin(origin, token), remote).isPresent())
        .toList();
  }

  /** Returns a token's escrow for all chains. */
  public BigInteger totalEscrow(Origin origin) {
    Bytes prefix = origin.bytes();
    return routes.entrySet().stream()
        .filter(route -> route.getKey().commonPrefixLength(prefix) == prefix.size())
        .map(route -> route.getValue().available())
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
