package dev.mallard.setup;

import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.evm.client.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Map;

/**
 * The contracts and tokens of a bridge.
 *
 * @param isComplete false if a chain was unreachable or its logs are still being read, so that
 *     tokens may be missing
 * @param abis how the contracts are called, as JSON, by name: outbox, inbox, bridge
 */
public record BridgeDirectory(
    List<ChainFile> chains, List<Token> tokens, boolean isComplete, Map<String, String> abis) {
  public BridgeDirectory {
    chains = List.copyOf(chains);
    tokens = List.copyOf(tokens);
    abis = Map.copyOf(abis);
  }

  /** A chain's native token, named by its file, or else by its wrapped token. */
  public TokenMetadata nativeToken(ChainFile chain) {
    Place place = new Place(chain.id(), BridgeAddress.ZERO);
    TokenMetadata known = NativeToken.declared(chain);
    for (Token token : tokens) {
      if (token.home().equals(place)) {
        known = known.or(new TokenMetadata(token.name(), token.symbol(), known.decimals()));
      }
    }
    return known.or(NativeToken.orPlaceholder(chain));
  }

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
