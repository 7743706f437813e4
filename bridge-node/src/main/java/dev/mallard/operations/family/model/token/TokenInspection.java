package dev.mallard.operations.family.model.token;

import java.util.Optional;

/**
 * The result of examining an address that is to be bridged as a token.
 *
 * @param supply empty if the chain has no contract or asset with this address
 * @param defect why it is no token, as in "does not exist"
 */
public record TokenInspection(Optional<TokenSupply> supply, Optional<String> defect) {
  public static final TokenInspection NATIVE =
      new TokenInspection(Optional.empty(), Optional.empty());
}
