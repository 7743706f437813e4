package dev.mallard.operations.flow.register;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenInspection;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.token.TokenRules;
import dev.mallard.operations.family.model.token.TokenSupply;
import dev.mallard.operations.family.model.token.Wrapping;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/**
 * A token on its origin chain, with the metadata from which its wrapped tokens get theirs.
 *
 * @param metadata the metadata, in which no field is missing
 * @param supply the supply when planning began, so that all steps assume the same decimals
 */
public record BridgedAsset(
    Planner origin, OriginToken token, TokenMetadata metadata, TokenSupply supply) {
  static BridgedAsset read(Planner origin, OriginToken token, TokenMetadata metadata)
      throws IOException {
    TokenInspection found = origin.deployment().tokenBridge().inspect(token.address());
    return new BridgedAsset(origin, token, metadata, found.supply().orElse(TokenSupply.UNKNOWN));
  }

  public TokenId id() {
    return token.id();
  }

  public BridgeAddress address() {
    return token.address();
  }

  public String symbol() {
    return metadata.symbol();
  }

  public int decimals() {
    return metadata.decimals().orElseThrow();
  }

  /**
   * Returns the name, symbol and decimals that the wrapped token has or will have on a chain. If
   * that token exists already, the result keeps its decimals.
   */
  Wrapping formOn(Planner destination) throws IOException {
    TokenRules rules = destination.deployment().family().traits().tokenRules();
    Optional<LocalToken> existing = destination.deployment().tokenBridge().find(id());
    if (existing.isEmpty()) {
      return rules.wrap(metadata, supply);
    }
    int dropped = existing.get().droppedDecimals();
    return new Wrapping(rules.shorten(metadata.dropDecimals(dropped)), dropped, Optional.empty());
  }

  Change registerWrapped(Planner destination) throws IOException {
    Wrapping form = formOn(destination);
    return destination
        .tokenBridge()
        .registerWrapped(id(), form, token.describeWrapping(form.describe(metadata)));
  }

  /** Returns the origin chain's change that lets holders send the token to a remote chain. */
  public Change allowDeposits(RsmId remote) throws IOException {
    return origin
        .tokenBridge()
        .allowDeposits(
            address(), remote, "permanently allow deposits of " + token.label() + ", " + symbol());
  }
}
