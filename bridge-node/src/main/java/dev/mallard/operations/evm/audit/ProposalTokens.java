package dev.mallard.operations.evm.audit;

import dev.mallard.operations.evm.chainfile.NativeToken;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads the metadata of the tokens that council proposals name. A proposer can name any contract,
 * so the number of tokens and the time are bounded. Each instance serves a single poll.
 */
public final class ProposalTokens {
  private static final int TOKENS_MAX = 8;
  private static final int CACHED_MAX = 256;

  /** The time after which no further token is read. The RPC timeout ends a read in progress. */
  private static final Duration TIME_MAX = Duration.ofSeconds(3);

  private final DeployedChain chain;
  private final Map<BridgeAddress, TokenMetadata> cache;
  private final Map<BridgeAddress, TokenMetadata> known = new HashMap<>();
  private final long startNanos = System.nanoTime();

  ProposalTokens(DeployedChain chain, Map<BridgeAddress, TokenMetadata> cache) {
    this.chain = chain;
    this.cache = cache;
  }

  /**
   * Returns a cache to share between all polls of a chain, so that a failed read of a token does
   * not change the text that describes a proposal.
   */
  public static Map<BridgeAddress, TokenMetadata> newCache() {
    return BoundedMap.lru(CACHED_MAX);
  }

  /** Returns a token's metadata, which is unknown if the read fails or a bound is reached. */
  TokenMetadata metadata(BridgeAddress token) {
    if (token.equals(BridgeAddress.ZERO)) {
      return NativeToken.declared(chain.file());
    }
    TokenMetadata cached = cache.get(token);
    if (cached != null) {
      return cached;
    }
    boolean mayRead =
        known.size() < TOKENS_MAX && System.nanoTime() - startNanos < TIME_MAX.toNanos();
    return mayRead
        ? known.computeIfAbsent(token, this::read)
        : known.getOrDefault(token, TokenMetadata.UNKNOWN);
  }

  private TokenMetadata read(BridgeAddress token) {
    try {
      TokenMetadata metadata = Erc20Metadata.read(chain, token);
      if (metadata.decimals().isPresent()) {
        cache.put(token, metadata);
      }
      return metadata;
    } catch (IOException | RuntimeException unreadable) {
      return TokenMetadata.UNKNOWN;
    }
  }
}
