package dev.mallard.guide;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The contracts and tokens of a bridge. The components of its parts are the fields of {@code
 * /v1/deployment}.
 *
 * @param isComplete false if a chain was unreachable or its logs are still being read, so that
 *     tokens may be missing
 * @param abis how the contracts are called, as JSON, by name: outbox, inbox, bridge
 */
public record BridgeDirectory(
    List<Chain> chains, List<Token> tokens, boolean isComplete, Map<String, String> abis) {
  public BridgeDirectory {
    chains = List.copyOf(chains);
    tokens = List.copyOf(tokens);
    abis = Map.copyOf(abis);
  }

  /** A chain and its contracts; the URLs are public. */
  public record Chain(
      RsmId id,
      String name,
      String rpc,
      BridgeAddress outbox,
      BridgeAddress inbox,
      BridgeAddress registry,
      BridgeAddress bridge,
      Currency nativeToken,
      Optional<String> explorer,
      Optional<BridgeAddress> gateway) {}

  /** A chain's native token. */
  public record Currency(String symbol, String name, int decimals) {}

  /**
   * A token or a chain's coin.
   *
   * @param home where it comes from; address zero for a coin
   * @param at wherever it is, home first
   */
  public record Token(String symbol, String name, int decimals, Place home, List<Place> at) {
    public Token {
      at = List.copyOf(at);
    }
  }

  /** An address on a chain. */
  public record Place(RsmId chain, BridgeAddress address) {}
}
