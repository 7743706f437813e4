package dev.mallard.operations.family.model.token;

import dev.mallard.operations.family.model.guide.BridgeDirectory;
import java.util.List;

/**
 * One chain's part of the directory of a bridge's contracts and tokens.
 *
 * @param chain the chain, whose native token may still lack a name or a symbol
 * @param isComplete false if a request failed or logs are still being read, so that tokens may be
 *     missing
 */
public record TokenListing(
    BridgeDirectory.Chain chain, List<LocalToken> tokens, boolean isComplete) {
  public TokenListing {
    tokens = List.copyOf(tokens);
  }
}
